// The address of the source code, which the page and the manual link to.

/**
 * A git remote is never used, since it may be private or hold a token.
 * @param {Record<string, string | undefined>} environment
 * @returns {string | undefined} Nothing if the build does not know it.
 */
export function readSourceAddress({ WAVETANK_SOURCE: given, GITHUB_SERVER_URL: server, GITHUB_REPOSITORY: repository }) {
  const address = given || (server && repository && `${server}/${repository}`);
  if (!address) return undefined;

  const url = /^https?:\/\//i.test(address) && URL.canParse(address) ? new URL(address) : undefined;
  if (!url || url.username || url.password) {
    const variable = given ? "WAVETANK_SOURCE" : "GITHUB_SERVER_URL";
    throw new Error(`${variable} must be an http or https address without a user or password, such as https://example.org/wavetank.`);
  }
  return url.href;
}
