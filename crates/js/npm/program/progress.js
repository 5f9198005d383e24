// The progress of a slow check, on standard error.

/**
 * Returns a function that announces a slow check, and then prints each tenth of it.
 * @param {string} name
 * @returns {(percent: number, notice: string) => void}
 */
export function createProgressPrinter(name) {
  let printed = 0;
  return (percent, notice) => {
    if (percent === 0) console.error(`wavetank: ${name}: ${notice}`);
    if (percent < printed + 10) return;
    printed = percent;
    console.error(`wavetank: ${name}: ${percent}%`);
  };
}
