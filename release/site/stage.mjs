// Copies the pages that docs/README.md leads to, and all that they link to, into target/pages, where VitePress reads them.
// The pages are written for a repository, so a README.md becomes an index.md, and a linked source file a page of its own.
// The repository's own README.md becomes overview.md, because the site has a front page.
import {execFileSync} from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';

const root = path.resolve('../..');
const pages = path.resolve('target/pages');
const CODE_OR_LINK = /^ *```[^]*?^ *```|`[^`\n]*`|<!--[^]*?-->|\]\(([^)\s#]*)(#[^)\s]*)?\)/gm;
const LANGUAGES = {java: 'java', py: 'python', xml: 'xml', yaml: 'yaml', sh: 'sh', go: 'go', properties: 'properties', tla: 'text', cfg: 'text', txt: 'text'};

const staged = new Map();

function write(name, content) {
  const file = path.join(pages, name);
  fs.mkdirSync(path.dirname(file), {recursive: true});
  fs.writeFileSync(file, content);
}

/** Stages a file or directory of the repository, and returns its path in the site. */
function stage(file) {
  if (!staged.has(file)) {
    const source = path.join(root, file);
    const language = LANGUAGES[path.extname(file).slice(1)];
    if (fs.statSync(source).isDirectory()) {
      return fs.existsSync(`${source}/README.md`) ? stage(path.posix.join(file, 'README.md')) : stageDirectory(file);
    } else if (file.endsWith('.md')) {
      staged.set(file, file === 'README.md' ? 'overview.md' : file.replace(/README\.md$/, 'index.md'));
      write(staged.get(file), withSiteLinks(file, fs.readFileSync(source, 'utf8')));
    } else if (language || file === 'LICENSE') {
      const text = fs.readFileSync(source, 'utf8');
      stageUnlisted(file, `\`\`\`\`${language ?? 'text'}\n${text.trimEnd()}\n\`\`\`\`\n`);
    } else {
      staged.set(file, file);
      write(/\.(png|svg)$/.test(file) ? file : `public/${file}`, fs.readFileSync(source));
    }
  }
  return staged.get(file);
}

function stageUnlisted(file, body) {
  staged.set(file, `${file}.md`);
  write(staged.get(file), `---\nsearch: false\naside: false\n---\n# ${path.basename(file)}\n\n\`${file}\`\n\n${body}`);
  return staged.get(file);
}

function stageDirectory(directory) {
  const files = execFileSync('git', ['ls-files'], {cwd: path.join(root, directory), encoding: 'utf8'});
  return stageUnlisted(directory, `Regente's sources have these files there:\n\n\`\`\`text\n${files}\`\`\`\n`);
}

function withSiteLinks(page, text) {
  const directory = path.posix.dirname(page);
  return text.replace(CODE_OR_LINK, (match, target, anchor = '') => {
    if (match.startsWith('<!--')) return '';
    if (!target || /^[a-z]+:/.test(target)) return match;
    const there = stage(path.posix.join(directory, target).replace(/\/$/, ''));
    return `](./${path.posix.relative(directory, there)}${anchor})`;
  });
}

/** Returns VitePress's sidebars: the maintainers' index beside their pages, and the users' index beside all others. */
function sidebar() {
  const [manual, design] = ['docs', 'docs/internals'].map((directory) => sections(directory, fs.readFileSync(`${root}/${directory}/README.md`, 'utf8'), '##'));
  stage('docs/README.md');
  return {'/docs/internals/': design, '/docs/spec/': design, '/docs/traces/': design, '/election-lib/': design, '/CONTRIBUTING': design, '/': manual};
}

/** Returns each section that has this heading mark, with its listed pages and then its subsections. Only the guide is unfolded. */
function sections(directory, text, mark) {
  return text.split(`\n${mark} `).slice(1).map((section) => {
    const listed = section.split('\n#')[0].matchAll(/^(?:-|\d+\.) \[(.*?)\]\((.*?)\)/gm);
    const links = [...listed].map(([, text, link]) => ({text, link: `/${stage(path.posix.join(directory, link))}`}));
    return {text: section.split('\n')[0], collapsed: !/^(Guide|For |Reference)/.test(section), items: [...links, ...sections(directory, section, `${mark}#`)]};
  });
}

/** Unpacks the Javadoc of each published library, and returns their names. */
function javadoc() {
  const libraries = execFileSync('../published', {encoding: 'utf8'}).trim().split('\n');
  return libraries.map((line) => {
    const [name, files] = line.split(' ');
    const directory = `${pages}/public/api/${name}`;
    fs.mkdirSync(directory, {recursive: true});
    execFileSync(process.env.JAVA_HOME ? `${process.env.JAVA_HOME}/bin/jar` : 'jar', ['xf', `${root}/${files}-javadoc.jar`], {cwd: directory});
    // the style sheet names this file, which Javadoc without its fonts does not write
    write(`public/api/${name}/resource-files/fonts/dejavu.css`, '');
    return name;
  });
}

/** Writes the front page: the playground's picture, and a way in for each kind of reader. */
function frontPage() {
  const link = (file) => `/${stage(file).replace(/\.md$/, '')}`;
  write('public/playground.png', fs.readFileSync(`${root}/docs/images/playground.png`));
  const settings = {
    layout: 'home',
    search: false,
    hero: {
      name: 'Regente',
      text: 'Leader election for Java',
      tagline: 'One of your instances leads, and another takes over when it fails. A majority, a database or Kubernetes confirms the leader, and fencing tokens stop the old one.',
      image: {src: '/playground.png', alt: 'The playground: five nodes, and the new leader with its crown'},
      actions: [
        {theme: 'brand', text: 'Overview', link: link('README.md')},
        {theme: 'alt', text: 'Open the playground', link: '/playground/index.html', target: '_blank'},
      ],
    },
    features: [
      {
        title: 'Run work on one instance',
        details: 'One annotation does it in Spring Boot. In plain Java, embed the library with a database, on Kubernetes, or on three machines.',
        linkText: 'The guide for a team',
        link: link('docs/concepts/README.md'),
      },
      {
        title: 'See a whole application',
        details: 'Three servers record sales. Kill their coordinator, and see that no acknowledged sale is lost.',
        linkText: 'The guide for the sales system',
        link: link('docs/sales/sales-client.md'),
      },
      {
        title: 'Learn or teach the algorithms',
        details: 'Break the Bully algorithm in a deterministic simulator, then write your own election in Java or Python.',
        linkText: 'The guide for a course',
        link: link('docs/start/first-counterexample.md'),
      },
      {
        title: 'Measure an algorithm of your own',
        details: 'Run it under faults with thousands of seeds, search every order of events, and make the figures of a paper.',
        linkText: 'The guide for a researcher',
        link: link('docs/simulator/simulator.md'),
      },
    ],
  };
  write('index.md', `---\n${JSON.stringify(settings)}\n---\n`);
}

frontPage();
fs.cpSync('../archives/target/playground', `${pages}/public/playground`, {recursive: true});
fs.cpSync('node_modules/@mermaid-js/tiny/dist/mermaid.tiny.js', `${pages}/public/mermaid.js`);
fs.writeFileSync('target/navigation.json', JSON.stringify({sidebar: sidebar(), libraries: javadoc()}));
