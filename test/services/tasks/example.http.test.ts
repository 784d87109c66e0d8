import test, {type ExecutionContext} from 'ava'
import {buildAccountActor} from '#services/accounts'
import {listCalendarEntries} from '#services/calendar/feed.routes.ts'
import {collectPendingNoticeItems} from '#services/notifications/pending-items.ts'
import {buildTaskQueue, collectTasks, filterActionableTasks} from '#services/tasks'
import {addDays} from '#thai'
import {findNavEntry, listNavEntries} from '#web'
import {serve} from '../../support/app.ts'
import {onceOf} from '../../support/database.ts'
import {createSeededTestDeps, exampleProvince} from '../../support/example.ts'
import {signedInClient} from '../../support/people.ts'
import {listOpenSetupSteps, listTodayRows} from '../../support/services/tasks.ts'

async function exampleAccounts(t: ExecutionContext) {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const today = deps.clock.today()
  const accounts = await deps.db.selectFrom('account').selectAll().where('closedAt', 'is', null).execute()
  const people = await Array.fromAsync(accounts, async (account) => {
    const actor = {...(await buildAccountActor(deps.db, account, today)), accountId: account.id}
    const caller = {actor, ability: await deps.abilityOf(actor), address: null, requestId: null}
    return {name: account.accountName, caller}
  })
  t.true(people.length >= 15)
  return {deps, today, people}
}

type Row = {href: string}

const hrefs = (rows: Row[]) => rows.map(({href}) => href).sort()
const total = (all: {count?: number}[]) => all.reduce((sum, {count = 1}) => sum + count, 0)

const navigationCounts = (html: string) =>
  [...html.matchAll(/class="rail-count"[^>]*>(\d+)/g)].map(([, count]) => ({
    count: Number(count),
  }))

onceOf(test)('a task source returns no tasks for users whom its `concerns` check excludes', async (t) => {
  const {deps, people} = await exampleAccounts(t)
  const sources = deps.modules.flatMap(({tasks = []}) => tasks)
  const lost: string[] = []
  for (const {name, caller} of people) {
    const skipped = sources.filter(({concerns}) => !concerns(caller, deps))
    t.true(skipped.length > (name === 'official' ? sources.length / 2 : 0), name)
    for (const {read} of skipped) lost.push(...(await read(deps, caller)).map(({label}) => `${name} ${label.key}`))
  }
  t.deepEqual(lost, [])
})

onceOf(test)(
  'every user’s cached tasks equal the tasks read in a transaction, which bypasses the cache and the shared lookups',
  async (t) => {
    const {deps, people} = await exampleAccounts(t)
    for (const {name, caller} of people) {
      const fresh = await deps.db.transaction().execute((db) => collectTasks({...deps, db}, caller))
      t.deepEqual(await collectTasks(deps, caller), fresh, name)
    }
  },
)

onceOf(test)(
  'for every user, the Today page, navigation, briefing, calendar and notifications show the same tasks',
  async (t) => {
    const {deps, today, people} = await exampleAccounts(t)
    const nobody = await serve(t, deps, {countsTasks: true})
    let briefed = 0
    for (const {name, caller} of people) {
      const client = await signedInClient(deps, nobody, name)
      const all = await collectTasks(deps, caller)
      const work = filterActionableTasks(all)

      const queue = buildTaskQueue(all, today)
      const queued = queue.filter(({isCounted}) => isCounted)
      const withEntry = queued.filter(({href}) =>
        findNavEntry(href.replace(/[?#].*/, ''), listNavEntries(deps, caller)),
      )
      t.is(total(navigationCounts((await client.get('/account')).text)), total(withEntry), `navigation of ${name}`)

      const {headings} = (await client.getJson('/')).json()
      const openSteps = hrefs(await listOpenSetupSteps(client))
      const shown = queue.filter(({href, count, dueOn}) => count !== undefined || dueOn || !openSteps.includes(href))
      t.deepEqual(
        hrefs(await listTodayRows(client)),
        shown.map(({href, form = href}) => form).sort(),
        `Today of ${name}`,
      )

      const {parts} = (await client.getJson('/monday?lang=en')).json()
      if (parts) {
        const own = parts.flatMap(({items}: {items: Row[]}) => items).find(({href}: Row) => href === '/#overdue')
        const {count = 0} = headings.find(({id}: {id: string}) => id === 'overdue') ?? {}
        t.is(own?.note ?? '0 in total', `${count} in total`, `briefing of ${name}`)
        briefed += count
      }

      const reminders = all.filter(({isReminder, notice}) => isReminder && notice !== 'none')
      const notices = (await collectPendingNoticeItems(deps, caller)).filter(({kind}) => kind !== 'deadline')
      t.is(total(notices), total([...work, ...reminders]), `notifications of ${name}`)

      const entries = await listCalendarEntries(deps, caller, {from: '2000-01-01', to: addDays(today, 1000)})
      const modules = deps.modules.filter(({discreet}) => !discreet)
      const missing = filterActionableTasks(await collectTasks(deps, caller, {modules})).filter((task) => {
        const {dueOn, secret, unlisted, hasCalendarEntry} = task
        if (!dueOn || secret || unlisted) return false
        if (hasCalendarEntry) return !entries.some(({day, lastDay = day}) => day <= dueOn && dueOn <= lastDay)
        return !entries.some(({day, href}) => day === dueOn && (href === task.href || href === '/'))
      })
      const extra = entries.filter(({key, day}) => key.startsWith('task-') && !work.some(({dueOn}) => dueOn === day))
      t.deepEqual([...missing, ...extra], [], `calendar of ${name}`)
      t.notRegex(JSON.stringify(entries), /\/integrity|\/tort|link\.tile/, `calendar of ${name}`)
    }
    t.true(briefed > 0)
  },
)

onceOf(test)('the keys that identify already notified tasks are the same as in released versions', async (t) => {
  const {deps, people} = await exampleAccounts(t)
  const chief = people.find(({name}) => name === 'chief-auditor')
  const keys = (chief ? await collectPendingNoticeItems(deps, chief.caller) : []).map(({key}) => key)
  for (const released of ['1f36c5dbff024f7d', '007e1bcc54dd74d5']) t.true(keys.includes(released), released)
})
