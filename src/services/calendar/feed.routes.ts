import {hash} from 'node:crypto'
import {
  awaitWriteOrContinueInBackground,
  type Caller,
  type Deps,
  listEnabledModules,
  type Module,
  transact,
} from '#core'
import {hashToken, notFound} from '#lib'
import {
  accountById,
  buildAccountActor,
  buildRefusalNotice,
  getPublicBaseUrl,
  requireSignedInAccount,
  wasSessionUsedRecently,
} from '#services/accounts'
import {collectTasks, filterActionableTasks} from '#services/tasks'
import {addDays, formatInstant} from '#thai'
import {
  type Ctx,
  confirmButton,
  type FormState,
  formGroup,
  getCallerWithSubmissionId,
  initialFormState,
  type Routes,
  show,
  translatorFor,
} from '#web'
import type {CalendarEntry, CalendarRange} from './entry.ts'
import {createCalendarFeed, revokeCalendarFeed} from './feed.actions.ts'
import {feedByToken, findAccountFeed, recordFeedUse} from './feed.store.ts'
import {formatIcsFeed} from './ics.ts'

const daysBack = 90
const daysAhead = 400

/**
 * Builds the iCalendar feed for a token. It is rebuilt on every request, with the owner's current permissions.
 * @throws Refusal not-found, whether the token is unknown, revoked or belongs to a closed account
 */
async function buildFeed(deps: Deps, token: string, site: string): Promise<string> {
  const {db} = deps
  const now = deps.clock.now()
  const today = deps.clock.today()
  const feed = await feedByToken(db, hashToken(token))
  const account = feed && (await accountById(db, feed.accountId))
  if (!feed || !account || account.closedAt) throw notFound()
  const actor = await buildAccountActor(db, account, today)
  const caller = {actor, ability: await deps.abilityOf(actor, db), address: null, requestId: null}
  const days = {from: addDays(today, -daysBack), to: addDays(today, daysAhead)}
  const entries = await listCalendarEntries({...deps, db}, caller, days)
  const digest = hash('sha256', JSON.stringify(entries.filter(({sequence}) => sequence === undefined)))
  const revision = feed.revision + (digest === feed.digest ? 0 : 1)
  // A failed write is ignored, so the feed is still sent while the database cannot be written.
  if (revision > feed.revision || !feed.usedAt || !wasSessionUsedRecently(feed.usedAt, now))
    await awaitWriteOrContinueInBackground(
      deps,
      recordFeedUse(deps.db, feed, {usedAt: now, digest, revision}).catch(() => {}),
    )
  const numbered = entries.map((entry) => ({sequence: revision, ...entry}))
  return formatIcsFeed(numbered, {lang: account.lang, site, now})
}

const path = '/account/calendar'

export async function sendCalendarFeed(ctx: Ctx, deps: Deps): Promise<void> {
  ctx.body = await buildFeed(deps, ctx.params.token ?? '', getPublicBaseUrl(ctx, deps))
  ctx.type = 'text/calendar; charset=utf-8'
  ctx.set('X-Robots-Tag', 'noindex')
}

export function feedRoutes(router: Routes, deps: Deps): void {
  const form = formGroup(router, deps, {messages: 'calendar', load: requireSignedInAccount, back: () => path})
  form('make', {
    path,
    view: 'calendar/feed',
    model: (_, {state}, ctx) => feedPage(ctx, deps, state),
    // The new feed's link can be shown only once, so submitting the form twice must give an error. That is why this
    // uses `handle`: with `run`, a duplicate submission would not be reported.
    handle: ({id}, _, {version, ctx}) =>
      transact(deps, getCallerWithSubmissionId(ctx), (tx) => createCalendarFeed(tx, id, version)),
    async respond({token}, _, ctx) {
      const link = `${getPublicBaseUrl(ctx, deps)}/calendar/${token}.ics`
      show(ctx, deps, 'calendar/feed', await feedPage(ctx, deps, initialFormState, link))
    },
  })
  form('revoke', {postTo: `${path}/removal`, run: (tx, {id}) => revokeCalendarFeed(tx, id), flash: 'calendar.revoked'})
}

/**
 * Builds the page for managing the user's calendar feed. `link` is a newly created feed URL, which is shown only this
 * once.
 */
async function feedPage(ctx: Ctx, deps: Deps, formState: FormState, link: string | null = null) {
  const t = translatorFor(ctx)
  const feed = await findAccountFeed(deps.db, requireSignedInAccount(ctx).id)
  const version = feed?.version ?? 0
  const button = (name: string, action: string) => {
    const label = t(`calendar.${name}.label`)
    const what = t(`calendar.${name}.what`)
    return confirmButton({action, label, what, version, ...(name === 'revoke' && {danger: true})}, t)
  }
  const fact = (name: string, at: string | null) => ({
    label: t(`calendar.${name}`),
    value: at ? formatInstant(at, ctx.state.lang) : t('calendar.neverUsed'),
    href: null,
    note: null,
  })
  return {
    title: t('calendar.title'),
    crumbs: [
      {label: t('layout.account'), href: '/account'},
      {label: t('calendar.title'), href: null},
    ],
    lead: t('calendar.lead', {daysBack, daysAhead}),
    refused: buildRefusalNotice(formState, t),
    version,
    link,
    subscribe: link?.replace(/^https?:/, 'webcal:') ?? null,
    facts: feed?.tokenHash ? [fact('madeAt', feed.madeAt), fact('usedAt', feed.usedAt)] : null,
    make: button(feed?.tokenHash ? 'renew' : 'make', path),
    revoke: button('revoke', `${path}/removal`),
    help: ['google', 'outlook', 'iphone', 'android'].map((name) => ({
      name: t(`calendar.help.${name}.name`),
      how: t(`calendar.help.${name}.how`),
    })),
  }
}

/** Lists the user's calendar entries that overlap a date range, including cancelled entries, in chronological order. */
export async function listCalendarEntries(deps: Deps, caller: Caller, days: CalendarRange): Promise<CalendarEntry[]> {
  const modules = listEnabledModules(deps, caller)
  const pending = [
    ...modules.map((module) => module.calendar?.entries?.(deps, caller, days) ?? []),
    listDeadlineEntries(modules, deps, caller),
  ]
  const order = ({day, startsAt = '', key}: CalendarEntry) => `${day} ${startsAt} ${key}`
  return (await Promise.all(pending))
    .flat()
    .filter(({day, lastDay = day}) => day <= days.to && lastDay >= days.from)
    .sort((one, other) => (order(one) < order(other) ? -1 : 1))
}

/**
 * Converts the tasks with due dates to calendar entries. An entry's key is derived from the task's page and
 * label, so that it stays the same when the due date changes.
 */
async function listDeadlineEntries(modules: readonly Module[], deps: Deps, caller: Caller): Promise<CalendarEntry[]> {
  const ofModules = modules.map(async (module) => {
    const {calendar} = module
    const tasks = calendar?.deadline ? await collectTasks(deps, caller, {modules: [module]}) : []
    return filterActionableTasks(tasks).map((task) => ({task, calendar}))
  })
  const alike = new Map<string, number>()
  return (await Promise.all(ofModules)).flat().flatMap(({task, calendar}): CalendarEntry[] => {
    const deadline = task.dueOn && !task.hasCalendarEntry && calendar?.deadline?.(task)
    if (!task.dueOn || !deadline) return []
    const name = `${caller.actor.accountId} ${task.href} ${task.label.key}`
    alike.set(name, (alike.get(name) ?? 0) + 1)
    const key = `task-${hash('sha256', `${name} ${alike.get(name)}`).slice(0, 32)}`
    return [{key, kind: 'deadline', href: task.href, day: task.dueOn, ...deadline}]
  })
}
