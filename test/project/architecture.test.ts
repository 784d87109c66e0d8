import {existsSync, globSync, readdirSync} from 'node:fs'
import {basename, dirname, join} from 'node:path'
import test from 'ava'
import {readText} from '#lib'
import {findGraphCycles, listSourceFiles} from './sources.ts'

const sources = listSourceFiles('src')
const migrations = listSourceFiles('migrations')
const paths = new Set(sources.map(({path}) => path))

/** Every import between two source files: value and type imports, both static and lazy. */
const imports = sources.flatMap(({path, imports}) =>
  imports.filter(({target}) => paths.has(target)).map((each) => ({...each, path})),
)

const list = (found: string[]) => found.sort().join('\n')
const listImports = (found: {path: string; target: string}[]) => list(found.map((it) => `${it.path} -> ${it.target}`))

/** The layers, from highest to lowest. The entry points, which are directly in `src`, belong to `app`. */
const layers = ['app', 'example', 'modules', 'services', 'web', 'core', 'lib']

/**
 * Matches the subfolders that have their own import alias, such as `core/rules`. These tests treat each as separate
 * from its parent folder, because either can be loaded without the other.
 */
const nested = /^src\/(lib\/sheets\/parse|lib\/[a-z-]+|core\/rules\/engine|core\/rules|web\/fields|web\/charts)\//

const folderOf = (path: string): string =>
  (nested.exec(path) ?? /^src\/((?:modules\/|services\/)?[a-z-]+)\//.exec(path))?.[1] ?? 'app'

const layerOf = (path: string) => folderOf(path).split('/')[0] ?? ''
const moduleOf = (path: string) => /^src\/modules\/([a-z]+)\//.exec(path)?.[1]

/**
 * Returns the folder that owns a file. Example data in `example/<module>` counts as part of that module, because it
 * calls the module's actions.
 */
const ownerOf = (path: string) => folderOf(path.replace(/^src\/example\/(?=[a-z]+\/)/, 'src/modules/'))

const crossing = imports.filter(({path, target}) => folderOf(path) !== folderOf(target))

// The architecture tests below would all pass if the scan found no files, so the scan itself is tested first.
test('the source scan finds the files, every kind of import, every layer and module, and an import cycle', (t) => {
  t.true(sources.length > 1000 && migrations.length > 50 && crossing.length > 1000)
  t.deepEqual([...new Set(imports.map(({kind}) => kind))].sort(), ['lazy', 'type', 'value'])
  t.deepEqual([...new Set([...paths].map(layerOf))].sort(), layers.toSorted())
  t.deepEqual([...new Set(crossing.flatMap(({path}) => moduleOf(path) ?? []))].sort(), Object.keys(mayKnow).sort())
  const unread = sources.filter(({text, imports}) =>
    [...text.matchAll(/(?: from |\bimport\(\s*)'([#.][^']+)'/g)].some(
      ([, name]) => !imports.some((it) => it.name === name),
    ),
  )
  t.is(list(unread.map(({path}) => path)), '')
  const thereAndBack = imports.slice(0, 1).flatMap((it) => [it, {...it, path: it.target, target: it.path}])
  t.not(circlesOf(thereAndBack, String), '')
})

test('every file belongs to a layer, and no file imports from a higher layer', (t) => {
  t.is(list([...paths].filter((path) => !layers.includes(layerOf(path)))), '')
  const upward = imports.filter(({path, target}) => layers.indexOf(layerOf(target)) < layers.indexOf(layerOf(path)))
  t.is(listImports(upward), '')
})

test('imports from another folder go through that folder’s index.ts', (t) => {
  const foreign = crossing.filter(({path, target}) => ownerOf(path) !== folderOf(target))
  t.is(listImports(foreign.filter(({target}) => target !== `src/${folderOf(target)}/index.ts`)), '')
})

test('imports use an alias for other folders, and a relative path within the same folder', (t) => {
  const wrong = imports.filter(({path, name, target}) => name.startsWith('#') === (folderOf(path) === folderOf(target)))
  t.is(listImports(wrong), '')
})

function circlesOf(some: typeof imports, nodeOf: (path: string) => string): string {
  const arrows = new Map<string, string[]>()
  for (const {path, target} of some)
    if (nodeOf(path) !== nodeOf(target)) arrows.getOrInsert(nodeOf(path), []).push(nodeOf(target))
  return list(findGraphCycles(arrows))
}

test('there are no import cycles between folders', (t) => {
  t.is(circlesOf(crossing, folderOf), '')
  const ofCoreAndWeb = imports.filter(({path}) => ['core', 'web'].includes(layerOf(path)))
  t.is(
    circlesOf(ofCoreAndWeb, (path) => dirname(path).replace(/\/(sqlite|mysql)$/, '')),
    '',
  )
})

test('there are no import cycles between files, not even through a lazy import', (t) => {
  t.is(circlesOf(imports, String), '')
})

/** Lists the files and packages that `files` load eagerly, directly or indirectly. */
function loadedWith(...files: string[]): string[] {
  const importsOf = new Map(sources.map(({path, imports}) => [path, imports]))
  const loaded = new Set(files)
  for (const path of loaded)
    for (const {target, kind} of importsOf.get(path) ?? []) if (kind === 'value') loaded.add(target)
  return [...loaded]
}

test('the server and the command line import no heavy library at startup', (t) => {
  const packages = loadedWith('src/main.ts', 'src/cli.ts').filter(
    (name) => !/^(src\/|rules\/|node:|package\.json$)/.test(name),
  )
  t.is(
    packages.sort().join(' '),
    '@casl/ability d3-scale d3-shape i18next ical-generator koa koa-helmet kysely otpauth pino qr ulid yauzl yazl zod',
  )
})

/** For each module, the other modules that it may import. */
const mayKnow: Record<string, string[]> = {
  personnel: [],
  compliance: ['personnel'],
  audit: ['compliance', 'personnel'],
  quality: ['audit', 'compliance', 'personnel'],
  committee: ['compliance', 'personnel'],
  damrongtham: ['integrity', 'committee', 'compliance', 'personnel'],
  integrity: ['committee', 'compliance', 'personnel'],
  performance: ['committee', 'compliance', 'personnel'],
  salary: ['performance', 'compliance', 'personnel'],
  duties: ['integrity', 'performance', 'committee', 'compliance', 'personnel'],
  development: ['duties', 'performance', 'compliance', 'personnel'],
  control: ['duties', 'audit', 'compliance', 'personnel'],
  privacy: ['duties', 'compliance', 'personnel'],
}

test('a module imports only the modules that are allowed for it', (t) => {
  const wrong = crossing.filter(({path, target}) => {
    const own = moduleOf(path)
    const other = moduleOf(target)
    return own && other && !mayKnow[own]?.includes(other)
  })
  t.is(listImports(wrong), '')
})

test('an entity’s subfolder is imported through its index.ts or, if it has none, through the files named after the subfolder', (t) => {
  const wrong = imports.filter(({path, target}) => {
    const [, folder, name] = /^(src\/modules\/(?:audit\/|(?!audit))[a-z-]+\/[a-z-]+\/([a-z-]+)\/)/.exec(target) ?? []
    if (!folder || path.startsWith(folder)) return false
    return !target.startsWith(folder + (paths.has(`${folder}index.ts`) ? 'index.ts' : `${name}.`))
  })
  t.is(listImports(wrong), '')
})

test('within a module, routes import actions and actions import stores, never the reverse', (t) => {
  const rank = (path: string) => ['store', 'actions', 'routes'].findIndex((kind) => path.endsWith(`.${kind}.ts`))
  const within = imports.filter(({path, target}) => moduleOf(path) && moduleOf(path) === moduleOf(target))
  const wrong = within.filter(
    ({path, target, kind}) => kind === 'value' && rank(path) >= 0 && rank(target) > rank(path),
  )
  t.is(listImports(wrong), '')
})

test('only the web layer and route files import Koa', (t) => {
  const allowed = /^src\/(web\/|app\/app\.ts$)|\.routes\.ts$/
  const wrong = sources.filter(({imports}) => imports.some(({target}) => ['koa', '@koa/router'].includes(target)))
  t.is(list(wrong.map(({path}) => path).filter((path) => !allowed.test(path))), '')
})

test('only stores and other query files import values from Kysely', (t) => {
  const allowed =
    /(\.store|\/facts|\/scopes|^src\/core\/(transaction|permissions\/(visible|conditions)|db\/[a-z/-]+)|^src\/web\/http\/health)\.ts$/
  const wrong = sources.filter(({imports}) => imports.some(({target, kind}) => target === 'kysely' && kind === 'value'))
  t.is(list(wrong.map(({path}) => path).filter((path) => !allowed.test(path))), '')
})

test('only the database layer, the column definitions and the configuration mention SQLite or MySQL', (t) => {
  const allowed =
    /^(src\/core\/(db\/.*|(index|transaction)\.ts)|migrations\/columns\.ts|src\/core\/config\/config\.ts)$/
  const wrong = [...sources, ...migrations].filter(({path, text}) => !allowed.test(path) && /sqlite|mysql/i.test(text))
  t.is(list(wrong.map(({path}) => path)), '')
})

test('only transaction.ts and the code that fills, migrates or probes the database open transactions', (t) => {
  const allowed = [
    'src/core/transaction.ts',
    ...['fill', 'atomic-migration', 'write-probe'].map((name) => `src/core/db/${name}.ts`),
  ]
  const wrong = sources.filter(
    ({path, text}) => !allowed.includes(path) && /\.(transaction|startTransaction)\(\)/.test(text),
  )
  t.is(list(wrong.map(({path}) => path)), '')
})

test('stored JSON is read with readJson, so only the listed files call JSON.parse', (t) => {
  // `stored-json.ts` implements `readJson` itself. The other files parse JSON that does not come from a database
  // column: requests, uploads, backups, configuration, shipped files or values in memory.
  const allowed = [
    'src/app/cli/import.ts',
    'src/app/cli/rules.ts',
    'src/core/db/mysql/url.ts',
    'src/core/i18n/citations.ts',
    'src/core/i18n/message-folders.ts',
    'src/core/i18n/translator.ts',
    'src/core/rules/engine/catalogue.ts',
    'src/example/workbook.ts',
    'src/lib/sheets/packed-rows.ts',
    'src/lib/stored-json.ts',
    'src/modules/audit/fieldwork/matrix/library/library.ts',
    'src/modules/audit/planning/schedule/undo.ts',
    'src/modules/compliance/change/rule-files.ts',
    'src/modules/compliance/legal-source/legal-source.ts',
    'src/modules/duties/list/list.ts',
    'src/modules/quality/standard/read-editions.ts',
    'src/services/accounts/mfa/passkey.ts',
    'src/services/backup/backup.ts',
    'src/services/backup/existing-files.ts',
    'src/services/backup/restore.ts',
    'src/services/backup/sealed-file.ts',
    'src/services/documents/draft/signing.ts',
    'src/services/documents/withheld.ts',
    'src/services/documents/layout/output.ts',
    'src/web/http/body.ts',
    'src/web/rendering/flash.ts',
  ]
  t.is(list(sources.filter(({text}) => text.includes('JSON.parse(')).map(({path}) => path)), list(allowed))
})

test('there is only one Task type, modules supply tasks through one hook, and only collect.ts gathers them', (t) => {
  const having = (pattern: RegExp, among = sources) =>
    list(among.filter(({text}) => pattern.test(text)).map(({path}) => path))
  const service = sources.filter(({path}) => folderOf(path) === 'services/tasks')
  const hooks = service.flatMap(
    ({text}) =>
      text
        .split('interface Module')[1]
        ?.split('\n}')[0]
        ?.match(/(?<=^ {4})\w+/gm) ?? [],
  )
  t.deepEqual(hooks.sort(), ['discreet', 'firstSteps', 'tasks'])
  t.is(having(/interface Module \{[^}]*\b(Task\[\]|TaskLoader|TaskSource)/), 'src/services/tasks/source.ts')
  t.is(having(/\b(type|interface) (Tiles?|ToDo)\b/), '')
  t.is(list([...paths].filter((path) => path.endsWith('tiles.ts'))), '')
  const readers = sources.filter(({path}) =>
    /^(app|services\/(tasks|briefing|calendar|notifications))$/.test(folderOf(path)),
  )
  t.is(having(/\bread\(deps, /, readers), 'src/services/tasks/collect.ts')
})

test('only one store writes whole rows of officials, so that the search is always updated', (t) => {
  const writes =
    /(insertMany|upsertManyRows|updateManyRows|insertRowWithCachedSql)\(\s*[\w.]+,\s*'official'|insertInto\('official'\)/
  const wrong = sources.filter(({text}) => writes.test(text)).map(({path}) => path)
  t.is(list(wrong), 'src/modules/personnel/official/official-write.store.ts')
})

const ofModulesAndServices = sources.filter(({path}) => /^src\/(modules|services)\/(?!lists\/)/.test(path))

test('modules and services do not render a list view with a pager, filters or an export by hand, apart from the listed exceptions', (t) => {
  const isList = (view: string) =>
    /\{\{> (list\}|partials\/list\/(pager|filters|export))/.test(readText(`views/${view}.hbs`))
  const byHand = ofModulesAndServices.filter(({text}) =>
    [...text.matchAll(/\bshow\(\s*ctx,\s*deps,\s*'([^']+)'/g)].some(([, view = '']) => isList(view)),
  )
  t.deepEqual(byHand.map(({path}) => path).sort(), [
    // The pages of a ledger and of its analyses page its rows in the database, among other content.
    'src/modules/audit/analytics/analysis/analysis.routes.ts',
    'src/modules/audit/analytics/analysis/result.routes.ts',
    'src/modules/audit/analytics/ledger/ledger.routes.ts',
    // An agency's page has several tables, and the ranking of risks is under their heat map.
    'src/modules/audit/follow-up/auditee/notice.routes.ts',
    'src/modules/audit/planning/risk/risk-assessment.routes.ts',
    // These pages show the results of a rule change or of a past date below other content.
    'src/modules/compliance/change/change.routes.ts',
    'src/modules/compliance/look-back/look-back.routes.ts',
    // The deadlines of dockets are an agenda with a card for each day, and not a table.
    'src/modules/integrity/clock/clock.routes.ts',
    // The announcement of top ratings pages its names, and the charts, the matrix and the dashboard have own workbooks.
    'src/modules/performance/calibration/honours/honours.routes.ts',
    'src/modules/performance/calibration/spread/spread.routes.ts',
    'src/modules/performance/cascade/coverage.routes.ts',
    'src/modules/performance/dashboard/dashboard.routes.ts',
    // The previews of two imports page their rows among other content, and the establishment table has subtotals.
    'src/modules/personnel/order/annex/annex.routes.ts',
    'src/modules/personnel/position/establishment.routes.ts',
    'src/modules/personnel/position/position-import.routes.ts',
    // The requests that wait are ticked, to be signed or printed together.
    'src/services/approvals/decision.routes.ts',
    // The search URL also returns suggestions, which are not a page.
    'src/services/search/search.routes.ts',
  ])
})

test('no list implements its own filter route or pager', (t) => {
  const wrong = ofModulesAndServices.filter(({text}) => /router\.get\(.*\/filters\b|\bpager: \{/.test(text))
  t.is(list(wrong.map(({path}) => path)), '')
})

test('migrations import only Kysely, the column definitions and other migrations', (t) => {
  const wrong = migrations.flatMap((source) =>
    source.imports
      .map(({target}) => target)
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

test('no file is longer than 400 lines, not counting imports and comments', (t) => {
  const importOrComment = /^(import [^']*'.*| *(\/\/|\/?\*).*)\n/gm
  const long = [...sources, ...migrations].filter(
    ({text}) => text.replace(importOrComment, '').split('\n').length > 401,
  )
  t.is(list(long.map(({path}) => path)), '')
})

test('no code derives a date by truncating a UTC timestamp, which would give the previous day before 07:00 Thai time', (t) => {
  const wrong = sources.filter(({text}) => /At\)?\??\.slice\(0, 10\)|_at, 1, 10\)/.test(text))
  t.is(list(wrong.map(({path}) => path)), '', 'use `bangkokDay` or `sqlBangkokDay`')
})

test('every property test is awaited, because its failure could otherwise go unnoticed', (t) => {
  const unawaited = listSourceFiles('test').filter(({text}) =>
    /(?<!await (t\.notThrowsAsync\(\s*)?)fc\.assert\(/.test(text),
  )
  t.is(list(unawaited.map(({path}) => path)), '')
})

test('array destructuring is not used to pack several declarations into one line', (t) => {
  const packed = sources.filter(({text}) =>
    /\b(const|let) \[[^.\n]*\] = \[(?!.*\.\.\.).*\]( as const|\.map\(.*)?$/m.test(text),
  )
  t.is(list(packed.map(({path}) => path)), '')
})

test('views contain no unescaped output, and no inline scripts or styles', (t) => {
  const wrong = readdirSync('views', {recursive: true, encoding: 'utf8'})
    .filter((name) => name.endsWith('.hbs'))
    .filter((name) =>
      /\{\{\{|\sstyle=|\son[a-z]+=|hx-on|<script(?![^>]*\ssrc=)|<style/.test(readText(join('views', name))),
    )
  t.is(list(wrong), '')
})

test('correction and withdrawal forms use the shared helpers, apart from a fixed number of exceptions, and no file name uses a synonym such as "slip" or "mistake"', (t) => {
  const forms = ofModulesAndServices.flatMap(({text}) => text.match(/^( +)\S.*, \{\n(?:\1 .*\n)*\1\}\)$/gm) ?? [])
  const correcting = forms.filter((form) =>
    /(path|postTo): .*\/(correction|withdrawal|removal|mistake)[`'],/.test(form),
  )
  const byHand = correcting.filter((form) => !/\.\.\.(correctionForm|withdrawalForm|withdrawalButton)\(/.test(form))
  // Some correction forms cannot use the entity's `correction` or `withdrawal` helper: those for attachments, bulk
  // changes, deeply nested rows and formal steps of a legal procedure. The number of such forms must never increase.
  t.is(byHand.length, 64, 'declare it with `correction` or `withdrawal`, as docs/developing/adding.md shows')
  t.is(
    list(ofModulesAndServices.map(({path}) => path).filter((path) => /slip|mistake|mending|way-back/.test(path))),
    '',
  )
})

test('no file has a vague name', (t) => {
  const vague = [...sources, ...migrations].filter(({path}) =>
    /(manager|helper|util|common|service)/i.test(basename(path)),
  )
  t.is(list(vague.map(({path}) => path)), '')
})

test('no file mentions a path of the development machine or the npm registry’s URL', (t) => {
  const everything = ['src', 'views', 'rules', 'migrations', 'docs', 'test', 'bench'].flatMap((folder) =>
    readdirSync(folder, {recursive: true, encoding: 'utf8'})
      .filter((name) => /\.(ts|hbs|json|md|css|js)$/.test(name))
      .map((name) => join(folder, name)),
  )
  const wrong = everything.filter((path) => /\/work\/(main|shared)|registry\.npmjs/.test(readText(path)))
  t.is(list(wrong.filter((path) => path !== join('test', 'project', 'architecture.test.ts'))), '')
})

/** Matches the files that the guides use as examples, and that do not exist. */
const notWritten = /request-answered|[/-](lesson|circular)/

test('every file that the documentation mentions exists', (t) => {
  const documents = ['README.md', 'CONTRIBUTING.md', 'CHANGELOG.md', ...globSync('docs/**/*.md')]
  const files = globSync('{bench,docs,migrations,rules,src,test,views}/**/*.*')
  const isThere = (named: string) =>
    named.includes('/')
      ? ['', 'src', 'src/modules', 'src/services', 'test', 'test/modules'].some((folder) =>
          existsSync(join(folder, named)),
        )
      : existsSync(named) || files.some((file) => basename(file) === named)
  const wrong = documents.flatMap((document) => {
    const text = readText(document)
    const linked = [...text.matchAll(/\]\((?!https?:|#)([^)#]+)/g)].map(([, to]) => join(dirname(document), to ?? ''))
    const named = [...text.matchAll(/`([\w./-]+\.(?:ts|js|json|hbs|css|sql|csv|md))`/g)].map(([, name]) => name ?? '')
    return [
      ...linked.filter((path) => !existsSync(path)),
      ...named.filter((name) => !notWritten.test(name) && !isThere(name)),
    ].map((name) => `${document} -> ${name}`)
  })
  t.is(list(wrong), '')
})

test('every code excerpt in architecture.md appears, in the same order, in the file that it cites', (t) => {
  const blocks = [...readText('docs/developing/architecture.md').matchAll(/^```(?!mermaid)\w+\n(.*?)\n```$/gms)]
  const linesOf = (text: string) => text.split('\n').map((line) => line.trim())
  const wrong = blocks.flatMap(([, block = '']) => {
    const [heading = '', ...quoted] = linesOf(block).filter((line) => line !== '// …')
    const path = heading.replace('// ', '')
    const lines = linesOf(readText(path))
    let next = 0
    for (const line of quoted) {
      next = lines.indexOf(line, next) + 1
      if (next === 0) return [`${path}: ${line}`]
    }
    return []
  })
  t.not(blocks.length, 0)
  t.is(list(wrong), '')
})
