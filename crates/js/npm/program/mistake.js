/** Wrong usage. Its message says what to do instead. */
export class Mistake extends Error {}
