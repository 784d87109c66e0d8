// Opens the pages in the menus of the example people, and the lists and forms these lead to, in an office with 5,000 and
// in one with 50,000 officials. Compares the processor time, with that of the database server if there is one.
import {sql} from 'kysely'
import {migrate, openDatabase} from '#core'
import {demoPeople} from '#example/people.ts'
import {duplicatesPath} from '#modules/personnel/duplicate/former-file.ts'
import {officialsPath} from '#modules/personnel/official/official.ts'
import {type Client, depsWithDatabase, serve} from '../test/support/app.ts'
import {emptyDatabaseUrl} from '../test/support/database.ts'
import {copyFileIntoServer} from '../test/support/databases/servers/copy-into-server.ts'
import {loadPrebuiltExampleDatabase} from '../test/support/example/example-image.ts'
import {createSeededTestDeps, exampleEncryptionKeys, exampleProvince} from '../test/support/example.ts'
import {signedInClient} from '../test/support/people.ts'
import {disablePermissionReplay} from '../test/support/permissions/replay.ts'
import {copyOfficials, updateStatistics} from './copy-rows.ts'
import {createCpuTimeReader} from './people/usage.ts'
import {reportBenchmark} from './ratio.ts'

const limit = 3
/** A page whose time grows by more than this factor is measured again, and its fastest time counts. */
const notableGrowth = 1.5
const repeats = 4
/** Pages that list or count all officials, whose time may therefore grow with the office. */
const wholeOfficePages =
  /^\/duties\/decorations$|^\/personnel\/(.+\/)?(statistics|duplicates|contracts|lists|chart|retirements|probations)$/

const teardowns: (() => unknown)[] = []
const t = {teardown: (close: () => unknown) => teardowns.push(close)} as unknown as Parameters<typeof serve>[0]
const serverMs = createCpuTimeReader(process.env.BENCH_SERVER_PID ? [Number(process.env.BENCH_SERVER_PID)] : [])

/** Extracts the paths that a page links to, leaving out links to individual records and to files. */
const linksOn = (html: string, kind = ''): string[] =>
  [...html.matchAll(new RegExp(`<a ${kind}[^>]*?href="(/[^"?#.]*)"`, 'g'))]
    .map(([, href]) => href ?? '')
    .filter((href) => !/[0-9A-Z]{26}|\d{4}$|^\/help\/|\/rules\/.+\//.test(href))

/**
 * Creates a separate database with the example province. On a server, `createSeededTestDeps` would give both offices the same
 * database.
 */
async function province() {
  if (!process.env.TEST_DATABASE_SERVER) return createSeededTestDeps(t, exampleProvince)
  const url = await emptyDatabaseUrl()
  const db = openDatabase(url)
  teardowns.push(() => db.destroy())
  await migrate(db)
  await copyFileIntoServer(url, (await loadPrebuiltExampleDatabase('example')).file)
  return depsWithDatabase(db, {keys: exampleEncryptionKeys})
}

async function office(officials: number) {
  const deps = await province()
  const examples = await deps.db.selectFrom('official').select('id').execute()
  await copyOfficials(deps, officials - examples.length)
  // The copies get no position and distinct sort keys, because in a real office hundreds of people do not share a
  // position or a name.
  await deps.db
    .updateTable('official')
    .set({positionId: null, positionNumber: null, sortKey: sql`concat(sort_key, substr(id, -5))`})
    .where('id', 'like', 'C%')
    .execute()
  await updateStatistics(deps.db, 'official')
  disablePermissionReplay(deps)
  const nobody = await serve(t, deps)
  return (account: string) => signedInClient(deps, nobody, account)
}

async function open(client: Client, page: string) {
  const serverBefore = serverMs()
  const before = process.cpuUsage()
  let answer = await client.get(page)
  if (answer.location?.startsWith('/')) answer = await client.get(answer.location)
  const {user, system} = process.cpuUsage(before)
  if (answer.status >= 500) throw new Error(`${page} answers ${answer.status}`)
  return {text: answer.text, ms: (user + system) / 1000 + serverMs() - serverBefore}
}

type Measured = {page: string; account: string; small: number; large: number; first: number}
const growthOf = ({small, large}: Measured) => large / small

const inSmall = await office(5000)
const inLarge = await office(50_000)
const measured: Measured[] = []
for (const {account} of demoPeople) {
  const small = await inSmall(account)
  const large = await inLarge(account)
  const menu = ['/', ...linksOn((await small.get('/')).text, 'class="rail-link')]
  const pages = new Set([
    ...menu,
    `${officialsPath}?columns=positionTitle,level,agency,age,service,retiresOn`,
    duplicatesPath,
  ])
  for (const page of pages) {
    const {text, ms} = await open(small, page)
    if (menu.includes(page)) for (const href of linksOn(text)) pages.add(href)
    const first = (await open(large, page)).ms
    const times = {page, account, small: ms, large: first, first}
    // Always measure a page again after its first visit. That first request also loads the page's code, which would
    // hide how much slower the page is with the large data set.
    let isNew = !measured.some((each) => each.page === page)
    for (let time = 0; time < repeats && (isNew || growthOf(times) > notableGrowth); time++) {
      times.small = Math.min(times.small, (await open(small, page)).ms)
      times.large = Math.min(times.large, (await open(large, page)).ms)
      isNew = false
    }
    measured.push(times)
  }
}
for (const close of teardowns.reverse()) await close()

const worst = [...Map.groupBy(measured, ({page}) => page).values()]
  .map((all) => ({
    ...all.reduce((one, other) => (growthOf(other) > growthOf(one) ? other : one)),
    first: Math.max(...all.map(({first}) => first)),
  }))
  .sort((one, other) => growthOf(other) - growthOf(one))
const detailOf = ({account, small, large, first}: Measured) =>
  `${large.toFixed(1)} against ${small.toFixed(1)} ms for ${account}; slowest first opening ${first.toFixed(0)} ms`
const print = (title: string, all: Measured[]) =>
  process.stdout.write(`${title}\n${all.map((each) => `  ${each.page}: ${detailOf(each)}\n`).join('')}`)

const everyday = worst.filter(({page}) => !wholeOfficePages.test(page))
for (const each of everyday.filter((each, at) => at === 0 || growthOf(each) > notableGrowth))
  reportBenchmark({
    name: `50,000 / 5,000 officials, ${each.page}`,
    ratio: growthOf(each),
    limit,
    atLeast: false,
    detail: detailOf(each),
  })
print(
  `The slowest of ${everyday.length} everyday pages before their answers are cached:`,
  everyday.toSorted((one, other) => other.first - one.first).slice(0, 8),
)
print(
  'Lists of everybody:',
  worst.filter(({page}) => wholeOfficePages.test(page)),
)
