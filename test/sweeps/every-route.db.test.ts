import test, {type ExecutionContext} from 'ava'
import {can, type Deps} from '#core'
import {demoPeople} from '#example/people.ts'
import {seedProvince} from '#example/province.ts'
import {newId} from '#lib'
import {findAccountActor, findOpenAccountId, sessionCookie} from '#services/accounts'
import {openSession} from '#services/accounts/session/session.store.ts'
import {buildPublicRouter, listPortals, loadModuleRoutes, loadPortalRoutes, type Router} from '#web'
import {type Client, serve, type TestResponse} from '../support/app.ts'
import {onceOf} from '../support/database.ts'
import {createSeededTestDeps} from '../support/example.ts'
import {accessByRoute, isAccountAllowed, type TestAccountName} from '../support/permissions/addresses.ts'
import {disablePermissionReplay} from '../support/permissions/replay.ts'

type Reader = {who: TestAccountName; client: Client; ability: Awaited<ReturnType<Deps['abilityOf']>>}

type House = {deps: Deps; readers: Reader[]; nobody: Client}

/** Runs a test on one database only, for requests that are rejected before any record is read. */
const once = onceOf(test)

const closing: (() => unknown)[] = []
let house: House

/**
 * Seeds the example province once, because that takes seconds, and creates a client for every role and for a signed-out
 * visitor.
 */
test.before(async () => {
  const t = {teardown: (close: () => unknown) => closing.push(close)} as unknown as ExecutionContext
  const deps = await createSeededTestDeps(t, seedProvince)
  disablePermissionReplay(deps)
  const nobody = await serve(t, deps)
  const readers: Reader[] = []
  for (const {account} of demoPeople) readers.push(await readerFor(deps, nobody, account))
  house = {deps, readers, nobody}
})

test.after.always(async () => {
  for (const close of closing.reverse()) await close()
})

async function readerFor(deps: Deps, nobody: Client, account: string): Promise<Reader> {
  const accountId = (await findOpenAccountId(deps.db, account)) ?? ''
  const actor = await findAccountActor(deps.db, accountId, deps.clock.today())
  if (!actor) throw new Error(account)
  const token = await openSession(deps.db, {accountId, now: deps.clock.now(), address: '127.0.0.1', agent: 'test'})
  return {
    who: account as TestAccountName,
    client: nobody.as(`${sessionCookie}=${token}`),
    ability: await deps.abilityOf(actor),
  }
}

const methodsOf = ({stack}: Router) =>
  stack.flatMap((layer) =>
    layer.methods.filter((method) => method !== 'HEAD').map((method) => `${method} ${String(layer.path)}`),
  )

const json = {accept: 'application/json'}
const onServer = Boolean(process.env.TEST_DATABASE_SERVER)
/**
 * The request headers for HTML and for JSON. Both formats read the same records, so JSON alone is enough on a database
 * server.
 */
const forms = onServer ? [json] : [{}, json]

test.serial('every route is listed in the access table, with the roles that may open it', async (t) => {
  const {deps} = house
  const forStrangers = await Promise.all(listPortals(deps).map((portal) => loadPortalRoutes(portal, deps)))
  const found = [
    ...new Set([await loadModuleRoutes(deps), buildPublicRouter(deps), ...forStrangers].flatMap(methodsOf)),
  ].sort()
  t.deepEqual(found, Object.keys(accessByRoute).sort())
})

test.serial(
  'the URL prefixes that each module declares match the first path segments of its routes exactly',
  async (t) => {
    // The tour routes exist only in the demo.
    const deps = {...house.deps, config: {...house.deps.config, demo: true}}
    for (const module of deps.modules) {
      const words = (await loadModuleRoutes(deps, [module])).stack.map(({path}) => String(path).split('/')[1])
      t.deepEqual(new Set(words), new Set(module.pages?.under), module.name)
    }
  },
)

test.serial('no route is shadowed by an earlier route', async (t) => {
  const {deps} = house
  const routes = [...buildPublicRouter(deps).stack, ...(await loadModuleRoutes(deps)).stack]
  for (const route of routes) {
    const address = String(route.path).replace(/:\w+/g, newId())
    for (const method of route.methods) {
      const first = routes.find((each) => each.methods.includes(method) && each.match(address))
      t.is(first?.path, route.path, `${method} ${route.path}`)
    }
  }
})

once('without a session, every private route redirects to sign-in, or returns 401 for JSON', async (t) => {
  const {deps, nobody} = house
  // `/health` is excluded, because it gives monitoring tools a one-word status without sign-in.
  for (const address of methodsOf(await loadModuleRoutes(deps)).filter((each) => each !== 'GET /health')) {
    const [method = '', path = ''] = address.split(' ')
    const target = path.replace(/:\w+/g, newId())
    const page = method === 'GET' ? await nobody.get(target) : await nobody.post(target)
    t.is(page.status, 303, address)
    t.regex(page.location ?? '', /^\/sign-in/, address)
    const program = method === 'GET' ? await nobody.get(target, json) : await nobody.postJson(target)
    t.is(program.status, 401, address)
    t.is(program.json().error.kind, 'unauthenticated', address)
  }
})

test.serial('every page opens in a province that has only units, officials and accounts', async (t) => {
  const pages = Object.entries(accessByRoute).filter(
    ([address, may]) => /^GET [^:]*$/.test(address) && may !== 'public',
  )
  for (const [address, may] of pages) {
    // The auditee contact can read other people's leave only while acting for the unit head, and this province has no
    // acting order.
    const onlyActing = /^GET \/personnel\/leave\/(officials|records)/.test(address) && 'unit-contact'
    const allowed = house.readers.filter((each) => isAccountAllowed(may, each.who) && each.who !== onlyActing)
    // One role is enough on the embedded database, where `crawl.db.test.ts` already tries every role.
    for (const reader of onServer ? allowed : allowed.slice(0, 1))
      for (const headers of forms) {
        const {status} = await reader.client.get(address.slice(4), headers)
        t.true(status === 200 || status === 303, `${address} as ${reader.who}: ${status}`)
      }
  }
})

once('malformed input causes no server error on any private POST route', async (t) => {
  const {readers} = house
  const changes = Object.entries(accessByRoute).filter(
    ([address, may]) => address.startsWith('POST ') && may !== 'public',
  )
  for (const [address, may] of changes) {
    const reader = readers.find((each) => isAccountAllowed(may, each.who))
    if (!reader || /sign-out|sessions/.test(address)) continue
    const path = address.slice(5).replace(/:\w+/g, newId())
    const sent: TestResponse[] = [
      await reader.client.post(path, {submission: newId(), version: 'x', __proto__: 'x', name: '<script>'}),
      await reader.client.postJson(path, {version: -1, name: {a: 1}, reason: ['a', 'b'], unitId: 'x'.repeat(5000)}),
    ]
    for (const {status, text} of sent)
      t.true(status < 500, `${address} as ${reader.who}: ${status} ${text.slice(0, 200)}`)
  }
})

once('an official whom the user may not read gets the same response as a nonexistent official', async (t) => {
  const {deps, readers} = house
  const rows = await deps.db.selectFrom('official').selectAll().orderBy('id').limit(400).execute()
  for (const reader of readers) {
    const hidden = rows.find((row) => !can(reader.ability, 'read', 'Official', row))
    const seen = rows.find((row) => can(reader.ability, 'read', 'Official', row))
    if (seen) t.is((await reader.client.get(`/personnel/officials/${seen.id}`)).status, 200, reader.who)
    if (!hidden) continue
    // The page for handing over an official's responsibilities also opens for a user who may reassign one of them, such
    // as a role, even without access to the personnel file. That page is therefore tested with a different official.
    const idle = rows.findLast((row) => !can(reader.ability, 'read', 'Official', row))
    for (const [address] of Object.entries(accessByRoute).filter(([each]) => each.includes('/personnel/officials/:id')))
      await sameAsAbsent(t, reader, address, address.includes('/handover') ? (idle ?? hidden).id : hidden.id)
  }
})

/**
 * Asserts that a hidden record gets the same status, body and header names as a nonexistent record, ignoring the
 * request and record IDs.
 */
async function sameAsAbsent(t: ExecutionContext, reader: Reader, address: string, hidden: string) {
  const [method = '', pattern = ''] = address.split(' ')
  const ask = async (id: string) => {
    const path = pattern.replace(':id', id).replace(/:\w+/g, '01ARZ3NDEKTSV4RRFFQ69G5FAV')
    const answers =
      method === 'GET'
        ? [await reader.client.get(path), await reader.client.get(path, json)]
        : [await reader.client.post(path), await reader.client.postJson(path)]
    return answers.map(({status, text, headers}) => ({
      status,
      text: plain(text, id),
      names: [...headers.keys()].sort(),
    }))
  }
  t.deepEqual(await ask(hidden), await ask(newId()), `${address} as ${reader.who}`)
}

const plain = (text: string, id: string) =>
  text.replaceAll(id, 'ID').replace(/[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}/g, 'REQUEST')
