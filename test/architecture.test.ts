import {existsSync, globSync, readdirSync, readFileSync} from 'node:fs'
import {basename, dirname, join, normalize} from 'node:path'
import test from 'ava'

type Source = {path: string; text: string; imports: string[]; typeImports: string[]; laterImports: string[]}

const read = (folder: string): Source[] =>
  readdirSync(folder, {recursive: true, encoding: 'utf8'})
    .filter((name) => name.endsWith('.ts'))
    .map((name) => sourceAt(join(folder, name)))

function sourceAt(path: string): Source {
  const text = readFileSync(path, 'utf8')
  const found = [...text.matchAll(/^\s*(import|export)\s+(type\s+)?(?:[^'"]*?from\s+)?['"]([^'"]+)['"]/gm)]
  const target = (name: string) => (name.startsWith('.') ? normalize(join(dirname(path), name)) : name)
  return {
    path,
    text,
    imports: found.filter((match) => !match[2]).map((match) => target(match[3] ?? '')),
    typeImports: found.filter((match) => match[2]).map((match) => target(match[3] ?? '')),
    laterImports: [...text.matchAll(/import\('([^']+)'\)/g)].map((match) => target(match[1] ?? '')),
  }
}

const sources = read('src')
const migrations = read('migrations')

/** Which slices each may know. */
const arrows: Record<string, string[]> = {
  personnel: [],
  compliance: ['personnel'],
  audit: ['compliance', 'personnel'],
  quality: ['audit', 'compliance', 'personnel'],
  committee: ['compliance', 'personnel'],
  damrongtham: ['integrity', 'committee', 'compliance', 'personnel'],
  integrity: ['committee', 'compliance', 'personnel'],
  performance: ['committee', 'compliance', 'personnel'],
  duties: ['integrity', 'performance', 'committee', 'compliance', 'personnel'],
  development: ['duties', 'performance', 'compliance', 'personnel'],
  control: ['duties', 'audit', 'compliance', 'personnel'],
  privacy: ['duties', 'compliance', 'personnel'],
}
const slices = Object.keys(arrows)

const sliceOf = (path: string) => /^src\/([a-z]+)\//.exec(path)?.[1] ?? null
const all = (source: Source) => [...source.imports, ...source.typeImports]
const list = (found: string[]) => found.sort().join('\n')

test('the platform knows no slice', (t) => {
  const wrong = sources
    .filter((source) => source.path.startsWith('src/platform/'))
    .flatMap((source) =>
      all(source)
        .filter((target) => slices.includes(sliceOf(target) ?? ''))
        .map((target) => `${source.path} -> ${target}`),
    )
  t.is(list(wrong), '')
})

test('a slice knows another only through its index, along the arrows', (t) => {
  const wrong = sources.flatMap((source) => {
    const own = sliceOf(source.path) ?? ''
    if (!slices.includes(own)) return []
    return all(source)
      .filter((target) => slices.includes(sliceOf(target) ?? '') && sliceOf(target) !== own)
      .filter((target) => !target.endsWith('/index.ts') || !arrows[own]?.includes(sliceOf(target) ?? ''))
      .map((target) => `${source.path} -> ${target}`)
  })
  t.is(list(wrong), '')
})

/** A noun with many files has rooms, such as `src/personnel/order/acting/`. */
const roomOf = (path: string) => /^(src\/[a-z-]+\/[a-z-]+\/([a-z-]+)\/)/.exec(path)

test('a room is entered by its index or, where it has none, by the files that bear its name', (t) => {
  const paths = new Set(sources.map(({path}) => path))
  const wrong = sources.flatMap((source) =>
    [...all(source), ...source.laterImports].flatMap((target) => {
      const [, room = '', name] = roomOf(target) ?? []
      if (room === '' || source.path.startsWith(room)) return []
      const face = paths.has(`${room}index.ts`) ? 'index.ts' : `${name}.`
      return target.startsWith(room + face) ? [] : `${source.path} -> ${target}`
    }),
  )
  t.is(list(wrong), '')
})

test('inside a slice routes know actions and actions know stores, never the other way round', (t) => {
  const rank = (path: string) =>
    /\.routes\.ts$/.test(path) ? 4 : /\.actions\.ts$/.test(path) ? 3 : /\.store\.ts$/.test(path) ? 2 : null
  const wrong = sources.flatMap((source) => {
    if (!slices.includes(sliceOf(source.path) ?? '')) return []
    const own = rank(source.path)
    if (own === null) return []
    return source.imports
      .filter((target) => sliceOf(target) === sliceOf(source.path) && (rank(target) ?? 0) > own)
      .map((target) => `${source.path} -> ${target}`)
  })
  t.is(list(wrong), '')
})

/** Files that import each other in a circle: what is left without those that import none, or that none imports. */
function circles(imports: ReadonlyMap<string, string[]>): string[] {
  const imported = new Set([...imports.values()].flat())
  const left = [...imports]
    .map(([path, targets]): [string, string[]] => [path, targets.filter((target) => imports.has(target))])
    .filter(([path, targets]) => targets.length > 0 && imported.has(path))
  return left.length === imports.size ? [...imports.keys()] : circles(new Map(left))
}

test('no files import each other in a circle', (t) => {
  // `slice.ts` holds types alone: a slice is given the parts of the program, and these hold the slices
  const imports = sources
    .filter(({path}) => path !== 'src/platform/slice.ts')
    .map((source): [string, string[]] => [source.path, all(source)])
  t.is(list(circles(new Map(imports))), '')
})

test('Koa stands only in routes, in identity and in the HTTP platform', (t) => {
  const wrong = sources
    .filter((source) => all(source).some((target) => target === 'koa' || target === '@koa/router'))
    .filter(({path}) => !/^src\/(app|main)\.ts$/.test(path))
    .filter(
      ({path}) =>
        !/^src\/platform\/(http|identity)\//.test(path) &&
        path !== 'src/platform/slice.ts' &&
        !/\.routes\.ts$/.test(path),
    )
  t.is(list(wrong.map(({path}) => path)), '')
})

test("Kysely's values stand only where queries are written", (t) => {
  const allowed =
    /(\.store\.ts|\/facts\.ts|\/scopes\.ts|^src\/platform\/(work\.ts|access\/(visible|conditions)\.ts|db\/[a-z-]+\.ts|http\/health\.ts))$/
  const wrong = sources.filter(
    (source) => source.imports.includes('kysely') && !isTypeOnly(source) && !allowed.test(source.path),
  )
  t.is(list(wrong.map(({path}) => path)), '')
})

const isTypeOnly = (source: Source) =>
  [...source.text.matchAll(/import\s+\{([^}]*)\}\s+from\s+'kysely'/g)].every((match) =>
    (match[1] ?? '').split(',').every((name) => name.trim() === '' || name.trim().startsWith('type ')),
  )

test('only the dialect, the columns and the settings know which database it is', (t) => {
  const allowed = /^(src\/platform\/db\/dialect[a-z.-]*\.ts|migrations\/columns\.ts|src\/platform\/config\.ts)$/
  const wrong = [...sources, ...migrations].filter(({path, text}) => !allowed.test(path) && /sqlite|mysql/i.test(text))
  t.is(list(wrong.map(({path}) => path)), '')
})

test('only the unit of work opens transactions, and whatever fills an empty database', (t) => {
  const allowed = ['src/platform/work.ts', 'src/platform/db/dialect-fill.ts']
  const wrong = sources.filter(
    ({path, text}) => !allowed.includes(path) && /\.(transaction|startTransaction)\(\)/.test(text),
  )
  t.is(list(wrong.map(({path}) => path)), '')
})

test('whole rows of officials are written in one place, where the search learns of them', (t) => {
  const writes = /(insertMany|overwriteMany|changeMany|insertKept)\(\s*[\w.]+,\s*'official'|insertInto\('official'\)/
  const wrong = sources.filter(({text}) => writes.test(text)).map(({path}) => path)
  t.is(list(wrong), 'src/personnel/official/official-write.store.ts')
})

test('migrations import only kysely and the meanings of columns', (t) => {
  const wrong = migrations.flatMap((source) =>
    all(source)
      .filter(
        (target) =>
          target !== './columns.ts' &&
          target !== 'migrations/columns.ts' &&
          !/^kysely/.test(target) &&
          !/^migrations\/\d{4}-/.test(target),
      )
      .map((target) => `${source.path} -> ${target}`),
  )
  t.is(list(wrong), '')
})

test('no file is longer than 250 lines', (t) => {
  const long = [...sources, ...migrations].filter(({text}) => text.split('\n').length > 251)
  t.is(list(long.map(({path}) => path)), '')
})

test('nothing unescaped, nothing inline in the views', (t) => {
  const wrong = readdirSync('views', {recursive: true, encoding: 'utf8'})
    .filter((name) => name.endsWith('.hbs'))
    .filter((name) =>
      /\{\{\{|\sstyle=|\son[a-z]+=|hx-on|<script(?![^>]*\ssrc=)|<style/.test(readFileSync(join('views', name), 'utf8')),
    )
  t.is(list(wrong), '')
})

test('no file has a vague name', (t) => {
  const vague = [...sources, ...migrations].filter(({path}) => /(manager|helper|util|common|service)/i.test(path))
  t.is(list(vague.map(({path}) => path)), '')
})

test('the project speaks of itself alone', (t) => {
  const everything = ['src', 'views', 'rules', 'migrations', 'docs', 'test', 'bench'].flatMap((folder) =>
    readdirSync(folder, {recursive: true, encoding: 'utf8'})
      .filter((name) => /\.(ts|hbs|json|md|css|js)$/.test(name))
      .map((name) => join(folder, name)),
  )
  const wrong = everything.filter((path) => /\/work\/(main|shared)|registry\.npmjs/.test(readFileSync(path, 'utf8')))
  t.is(list(wrong.filter((path) => path !== 'test/architecture.test.ts')), '')
})

/** The examples in the guides: what such files would say. */
const notWritten = /request-answered|[/-]lesson/

test('every file that a document names is there', (t) => {
  const documents = ['README.md', 'CONTRIBUTING.md', 'CHANGELOG.md', ...globSync('docs/**/*.md')]
  const files = globSync('{bench,docs,migrations,rules,src,test,views}/**/*.*')
  const isThere = (named: string) =>
    named.includes('/')
      ? ['', 'src', 'test'].some((folder) => existsSync(join(folder, named)))
      : existsSync(named) || files.some((file) => basename(file) === named)
  const wrong = documents.flatMap((document) => {
    const text = readFileSync(document, 'utf8')
    const linked = [...text.matchAll(/\]\((?!https?:|#)([^)#]+)/g)].map(([, to]) => join(dirname(document), to ?? ''))
    const named = [...text.matchAll(/`([\w./-]+\.(?:ts|js|json|hbs|css|sql|csv|md))`/g)].map(([, name]) => name ?? '')
    return [
      ...linked.filter((path) => !existsSync(path)),
      ...named.filter((name) => !name.startsWith('noun.') && !notWritten.test(name) && !isThere(name)),
    ].map((name) => `${document} -> ${name}`)
  })
  t.is(list(wrong), '')
})
