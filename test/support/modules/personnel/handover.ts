import type {ExecutionContext} from 'ava'
import {type Ability, canSome, type Role, translator} from '#core'
import {conflict, fixedDateClock, forbidden, invalidField, newId} from '#lib'
import type {ResponsibilityKind} from '#services/handover'
import {runJobs, scheduleJob} from '#services/jobs'
import {type Client, depsWithDatabase, serve} from '../../app.ts'
import {clientForAccountId, createTestPerson} from '../../people.ts'
import {setUpPersonnelOrderOffice} from './hr-desk.ts'
import {type Fields, insertOfficialFromForm, prefilledValues} from './official-form.ts'

type ShownRow = {key: string; label: string | null; href: string | null; section: string; problem: string | null}

/**
 * Sets up a treasury official who has work to hand over: one fake responsibility for each key of `traits`. Only the
 * chief auditor may read and reassign these responsibilities, and only within the treasury. The assignee of each
 * responsibility is stored in the `submission` table, so that a reassignment rolls back with its transaction like real
 * data.
 */
export async function setUpWorkHandoverOffice(t: ExecutionContext, traits: Record<string, object> = {task: {}}) {
  const desk = await setUpPersonnelOrderOffice(t)
  const {deps, official, treasury, province} = desk
  const may = (ability: Ability) => canSome(ability, 'plan', 'ImprovementAction')
  const calls: string[] = []
  const barred = new Set<string>()
  const kindOf = (name: string, more: object): ResponsibilityKind => ({
    label: 'improvement.many',
    columns: [],
    of: async (db, {officialId}) =>
      (await db.selectFrom('submission').select('id').where('location', '=', `${name} ${officialId}`).execute()).map(
        ({id}) => ({
          id,
          label: `thing-${name}`,
          href: `/${name}`,
          mayRead: may,
          mayPass: may,
          secret: name === 'secret',
        }),
      ),
    async pass({db, ability, actor}, {id, to, day, reason}) {
      if (!may(ability)) throw forbidden()
      await db
        .updateTable('submission')
        .set({location: `${name} ${to?.officialId}`})
        .where('id', '=', id)
        .execute()
      if (barred.has(name)) throw conflict('improvement.problem.over')
      const here = await db.selectFrom('official').select('id').where('unitId', '=', treasury).execute()
      if (to && !here.some((each) => each.id === to.officialId)) throw invalidField('ownerId', 'form.choiceUnknown')
      calls.push(`${name} ${day} ${actor.name} ${reason}`)
    },
    ...more,
  })
  const kinds = Object.fromEntries(Object.entries(traits).map(([name, more]) => [name, kindOf(name, more)]))
  const own = depsWithDatabase(deps.db, {
    keys: deps.keys,
    modules: [
      ...deps.modules.map(({responsibilities: _, ...module}) => module),
      {name: 'things', responsibilities: async () => kinds},
    ],
  })
  const give = (name: string, officialId = official.id) =>
    deps.db
      .insertInto('submission')
      .values({id: newId(), accountId: null, at: deps.clock.now(), location: `${name} ${officialId}`})
      .execute()
  for (const name of Object.keys(traits)) await give(name)
  const nobody = await serve(t, own)
  const clients = new Map<string, Client>()
  async function as(role: Role | null, officialId: string | null = null) {
    const {accountId, cookie} = await createTestPerson(own, {
      roles: role ? [role] : [],
      unitId: province,
      officialId,
      name: role ?? 'own',
    })
    clients.set(accountId, {...nobody.as(cookie)})
    return Object.assign(clients.get(accountId) as Client, {accountId})
  }
  const path = `/personnel/officials/${official.id}/handover`
  const page = async (client: Client) => (await client.getJson(path)).json()
  const rows = async (client: Client): Promise<ShownRow[]> =>
    (await page(client)).groups.flatMap((group: {rows: ShownRow[]}) => group.rows)
  async function order(heading: Fields, line: Fields | null = {}) {
    const head = {effectiveOn: '1/3/2570', ...heading}
    const at = line ? await desk.draft(head, line) : String((await desk.record(head)).location?.split('?')[0])
    t.is((await desk.hr.post(`${at}/enforcement`, {version: '1'})).status, 303)
    await runJobs(own)
    return at
  }
  return {
    deps: own,
    desk,
    path,
    calls,
    barred,
    as,
    give,
    page,
    rows,
    order,
    hr: await as('hr-officer'),
    chief: await as('chief-auditor'),
    heir: await insertOfficialFromForm(deps, 2, treasury, {firstName: 'มานะ'}),
    elsewhere: desk.named('สำนักงานจังหวัดมุกดาหาร').id,
    send: async (client: Client, typed: Fields = {}) =>
      client.post(path, {...prefilledValues((await page(client)).form), ...typed}),
    heldBy: async (id: string) =>
      (await deps.db.selectFrom('submission').select('location').where('location', 'like', `% ${id}`).execute())
        .map(({location}) => String(location).split(' ')[0])
        .sort(),
    /** Returns the handover step that the user's Today page shows. */
    async step(client: Client) {
      const {text} = await client.get('/')
      return ['arrange', 'confirm', 'failed', 'waiting', 'undone'].find((step) =>
        text.includes(translator('th')(`succession.task.${step}`)),
      )
    },
    async night(day: string) {
      Object.assign(own.clock, fixedDateClock(day))
      for (const kind of ['personnel.take-effect', 'personnel.apply-orders', 'personnel.hand-over']) {
        await scheduleJob(deps.db, {kind})
        await runJobs(own)
      }
      for (const [id, client] of clients) Object.assign(client, await clientForAccountId(own, nobody, id))
    },
  }
}
