// Follows the links of a published manual.

/** Runs in the page: fetches what `start` leads to within the site, and what those pages of the manual lead to. */
async function followLinks([site, start]) {
  const load = async (address) => {
    const response = await fetch(address);
    const text = await response.text();
    const type = response.headers.get("content-type");
    return { isFound: response.ok, type, html: new DOMParser().parseFromString(type.startsWith("text/html") ? text : "", "text/html") };
  };
  const files = new Map();
  const broken = [];
  const queue = start.map((link) => ({ from: site, link, tag: "a" }));

  for (const { from, link, tag } of queue) {
    const url = new URL(link, from);
    const address = url.origin + url.pathname;
    if (tag === "a" && /^https?:/.test(link)) continue;
    if (!link || !address.startsWith(site)) {
      broken.push(`${from}: "${link}" leaves the site`);
    } else if (address !== site) {
      const isNew = !files.has(address);
      if (isNew) files.set(address, await load(address));
      const { isFound, type, html } = files.get(address);
      if (!isFound || (url.hash && !html.getElementById(decodeURIComponent(url.hash.slice(1))))) broken.push(`${from}: "${link}" leads nowhere`);
      if (tag === "img" && !type.startsWith("image/")) broken.push(`${from}: "${link}" is no picture`);
      for (const element of isNew ? html.querySelectorAll("[href], [src]") : []) {
        queue.push({ from: address, link: element.getAttribute("href") ?? element.getAttribute("src"), tag: element.localName });
      }
    }
  }
  return { broken, files: [...files.keys()].map((address) => address.slice(site.length)) };
}

/**
 * @param {import("playwright-core").Page} page It shows a page of the manual.
 * @param {string[]} start Links from the site's root.
 * @returns {Promise<{ broken: string[], files: string[] }>}
 */
export const crawlManual = (page, start = ["manual/"]) => page.evaluate(followLinks, [new URL("..", page.url()).href, start]);

/**
 * Searches from a page of the manual, and returns the links that are found.
 * @param {import("playwright-core").Page} page
 * @param {string} words
 */
export async function searchManual(page, words) {
  await page.getByRole("button", { name: "Search" }).click();
  await page.getByRole("searchbox").fill(words);
  const links = page.getByRole("search").getByRole("link");
  await links.first().waitFor();
  return links;
}
