// The tasks that come from approval requests: to decide, to record from paper, to revise and to amend.
import {type Ability, canSome, type Deps} from '#core'
import type {Message} from '#lib'
import {literalMessage, maxBriefingLines} from '#services/briefing'
import {buildSummaryTask, type Task, type TaskLoader} from '#services/tasks'
import {decisionPath, decisionsPath, listDiscreetMatters, loadApprovalKinds} from './decision.ts'
import {inboxListPath} from './inbox.page.ts'
import {
  countUnresolvedRequests,
  emptyRequestCount,
  listAllWaitingRequests,
  listOwnRequestsToAmend,
} from './inbox.store.ts'
import {isSecretRequest} from './secret-request.ts'

type Action = 'decide' | 'record'
type Inbox = {count: number; latest: string | null; latestSecret: string | null} & Pick<Task, 'items'>

/**
 * Builds the Today page's items for approval requests. A confidential request's title is hidden, because others may see
 * the user's screen. For some document types, finding out whether a request is confidential takes a query, which runs
 * only for the signer. A user who merely records the signature sees the document type instead of the title.
 */
async function buildTaskItems(
  {db, modules}: Deps,
  rows: Awaited<ReturnType<typeof listAllWaitingRequests>>,
  action: Action,
) {
  const kinds = await loadApprovalKinds(modules)
  async function nameOf({matter, subjectId, title, proposedByName: name}: (typeof rows)[number]): Promise<Message> {
    const kind = kinds.get(matter)
    if (action === 'record' && !kind?.secrecy && kind?.isSecret)
      return {key: 'decision.tile.ofKind', values: {kind: kind.label, name}}
    return (kind?.secrecy ?? (await kind?.isSecret?.(db, subjectId))) ? {key: 'monday.secret'} : literalMessage(title)
  }
  return Promise.all(
    rows.map(async (row) => ({
      about: await nameOf(row),
      form: decisionPath(row.id) + (action === 'record' ? '/paper' : ''),
      cameOn: row.sinceOn ?? row.proposedOn,
    })),
  )
}

/**
 * Counts the approval requests waiting for the user, and lists them if there are only a few. `secrets` names the
 * confidential document types. `latestSecret` is when the newest request of such a type arrived.
 */
async function readInbox(deps: Deps, ability: Ability, action: Action, secrets: string[]): Promise<Inbox> {
  if (!canSome(ability, action, 'DecisionStep')) return emptyRequestCount
  const rows = await listAllWaitingRequests(deps.db, ability, action)
  if (rows.length === 0) return emptyRequestCount
  return {
    count: rows.length,
    latest: rows.at(-1)?.since ?? null,
    latestSecret: rows.findLast(({matter}) => secrets.includes(matter))?.since ?? null,
    ...(rows.length <= maxBriefingLines && {items: await buildTaskItems(deps, rows, action)}),
  }
}

export const inboxTasks: TaskLoader = async (deps, {ability, actor}) => {
  const {db, modules} = deps
  const secrets = listDiscreetMatters(modules)
  const [toDecide, toRecord, {returned, open}] = await Promise.all([
    readInbox(deps, ability, 'decide', secrets),
    readInbox(deps, ability, 'record', secrets),
    countUnresolvedRequests(db, {actor, ability}, secrets),
  ])
  const task = (name: string, count: number, href: string, more: Partial<Task>): Task[] =>
    buildSummaryTask(`decision.tile.${name}`, Number(count), href, more)
  const about = (name: string) => ({key: `decision.tile.${name}About`})
  const news = ({latest, latestSecret, items = []}: Inbox) => ({latest, unlisted: latest === latestSecret, items})
  return [
    ...task('waiting', toDecide.count, decisionsPath, {kind: 'signature', notice: 'decide', ...news(toDecide)}),
    ...task('paper', toRecord.count, inboxListPath('paper'), {
      about: about('paper'),
      notice: 'decide',
      ...news(toRecord),
    }),
    ...task('returned', returned.count, inboxListPath('proposed'), {
      about: about('returned'),
      notice: 'returned',
      ...news(returned),
    }),
    // Today omits a note that only repeats a menu entry. This one adds the count, so it links to a place on that page.
    ...task('open', open.count, `${inboxListPath('paper')}#documents`, {
      about: about('open'),
      tone: 'info',
      kind: 'note',
    }),
  ]
}

export const amendmentTasks: TaskLoader = async (deps, {ability}) =>
  Array.fromAsync(await listOwnRequestsToAmend(deps.db, ability), async ({id, title, toAmendSince, ...request}) => ({
    label: {key: 'decision.amendment.task'},
    about: (await isSecretRequest(deps, request))
      ? {key: 'decision.amendment.secret'}
      : {key: 'decision.amendment.about', values: {title}},
    href: decisionPath(id),
    cameOn: toAmendSince ?? '',
    secret: true,
  }))
