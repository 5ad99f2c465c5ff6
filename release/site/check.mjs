// Checks the built site in Chromium, as "regente manual" serves it: node release/site/check.mjs [DIRECTORY FOR SCREENSHOTS]
import assert from 'node:assert/strict';
import {execFileSync, spawn} from 'node:child_process';
import {once} from 'node:events';
import {fileURLToPath} from 'node:url';
import {chromium} from 'playwright-core';

// words, the page that the search must find, and among how many of the first results
const SEARCHES = [
  ['exactly once', 'docs/library/spring-jobs.html', 1],
  ['transactional', 'docs/library/spring-jobs.html', 1],
  ['bully', 'docs/concepts/', 1],
  ['outage', 'docs/library/operations.html', 1],
  ['graceful shutdown', 'docs/library/embedding-guide.html', 1],
  ['lock table', 'docs/library/database.html', 1],
  ['split brain', 'docs/library/troubleshooting.html', 3],
  ['failover', 'docs/concepts/', 3],
];
const screenshots = process.argv[2];

const server = spawn(fileURLToPath(new URL('../../regente', import.meta.url)), ['manual'], {
  env: {...process.env, REGENTE_NO_BUILD: '1'},
  stdio: ['ignore', 'pipe', 'inherit'],
});
process.on('exit', () => server.kill());
const [site] = String(await once(server.stdout, 'data')).match(/http\S+/);
const browser = await chromium.launch({executablePath: execFileSync('sh', ['-c', 'command -v chromium-headless-shell || command -v chromium'], {encoding: 'utf8'}).trim()});

const problems = [];
async function open(options) {
  const page = await browser.newPage(options);
  page.setDefaultTimeout(300_000);
  page.on('pageerror', (error) => problems.push(`${page.url()}: ${error}`));
  page.on('response', (response) => response.status() >= 400 && problems.push(`${response.status()} for ${response.url()}`));
  await page.route((url) => !url.href.startsWith(site), (route) => {
    problems.push(`not local: ${route.request().url()}`);
    return route.abort();
  });
  return page;
}

for (const [colorScheme, width] of [['light', 1280], ['dark', 1280], ['light', 375], ['dark', 375]]) {
  const page = await open({colorScheme, viewport: {width, height: 800}});
  for (const [name, ready] of [['index', '.VPHero img'], ['overview', '.vp-doc img'], ['docs/concepts/index', '.diagram svg'], ['docs/library/operations', '.vp-doc table']]) {
    await page.goto(`${site}${name}.html`);
    await page.waitForSelector(ready);
    assert.equal(await page.evaluate('document.documentElement.scrollWidth'), width, `${name} is wider than the window`);
    if (screenshots) await page.screenshot({path: `${screenshots}/${name.replaceAll('/', '-')}-${colorScheme}-${width}.png`});
  }
  await page.close();
}

const page = await open({});
await page.goto(site, {waitUntil: 'networkidle'});
// the button is there before Vue has mounted, and ignores clicks until then
await page.waitForFunction("!!document.getElementById('app').__vue_app__");
await page.click('.DocSearch-Button');
for (const [words, expected, places] of SEARCHES) {
  await page.fill('#localsearch-input', words);
  await page.waitForSelector(`.results mark:text-matches("^${words.split(' ')[0]}", "i")`);
  const first = (await page.$$eval('a.result', (links) => links.map((link) => link.pathname))).slice(0, places);
  if (!first.includes(`/${expected}`)) problems.push(`"${words}" finds ${first}, not ${expected}`);
}
await page.goto(`${site}api/election-lib/index.html`);
await page.waitForSelector('text=dev.regente.election.fencing');
await page.goto(`${site}playground/index.html`);
await page.waitForSelector('button');

await browser.close();
server.kill();
assert.deepEqual(problems, []);
console.log('The site works in a browser.');
