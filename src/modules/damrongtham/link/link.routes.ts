import {can, type Deps, recordSeen} from '#core'
import {notFound} from '#lib'
import {decisionPath, decisionsOf, lastRemarks, penApproval} from '#services/approvals'
import {showIssued} from '#services/documents'
import {filesForMany} from '#services/files'
import {timelineFor} from '#services/history'
import {listRoutes} from '#services/lists'
import {linePath} from '#services/notifications'
import {type Ctx, optionalFact, panelsOf, type Routes, show, translatorFor} from '#web'
import {matters, petitionerOf} from '../matter/matter.store.ts'
import {matterNumber, matterPath} from '../matter/matter.ts'
import {identityOf} from '../matter/petitioner.ts'
import type {MatterTable} from '../matter/tables.ts'
import {linkClock} from './clock.ts'
import {correctionRoutes} from './correction.routes.ts'
import {entryRoutes} from './entry.routes.ts'
import {informantParts, letterForm, reminderForm} from './letter.paper.ts'
import {letterRoutes} from './letter.routes.ts'
import {
  actionsOf,
  correctionLinks,
  dayFacts,
  enclosedFiles,
  entryItem,
  isInner,
  letterModel,
  noticeOf,
} from './link.page.ts'
import {entriesOf, links, originOf} from './link.store.ts'
import {
  entrySubject,
  isEarlierLetter,
  isWithAgency,
  linkBadge,
  linkPath,
  linkSubject,
  linksPath,
  namesInformant,
} from './link.ts'
import {loadList} from './list.routes.ts'
import {linkCrumbs, openLink} from './opened.ts'
import {pendingApproval} from './signer.ts'
import type {LinkTable} from './tables.ts'

export function linkRoutes(router: Routes, deps: Deps): void {
  const one = linkPath(':id')
  listRoutes(router, deps, {path: linksPath, view: 'damrongtham/link/index', page: (ctx) => loadList(ctx, deps)})
  router.get(one, (ctx) => showLink(ctx, deps))
  router.get(`${one}/print`, (ctx) => showLetter(ctx, deps))
  router.get(`${one}/reminders/:nth`, (ctx) => showReminder(ctx, deps))
  letterRoutes(router, deps)
  entryRoutes(router, deps)
  correctionRoutes(router, deps)
}

/** The agency learns who the informant is for as long as it has the matter, and each look is recorded. */
async function tellsAgency(ctx: Ctx, deps: Deps, link: LinkTable, origin: MatterTable): Promise<boolean> {
  const {caller} = ctx.state
  if (caller.actor.token) return false
  const tells = can(caller.ability, 'answer', linkSubject, link) && isWithAgency(link) && namesInformant(link, origin)
  if (tells) await recordSeen(deps, caller, async (tx) => links.tell(tx, link, 'viewed'))
  return tells
}

async function showLink(ctx: Ctx, deps: Deps): Promise<void> {
  const link = await openLink(ctx, deps)
  const {caller, lang} = ctx.state
  const t = translatorFor(ctx)
  const {db} = deps
  const {id} = link
  const reader = {ability: caller.ability, accountId: caller.actor.accountId, today: deps.clock.today(), lang, t}
  const isInside = can(caller.ability, 'read', linkSubject, link)
  const [origin, matter, all, [paper], clock, panels, history] = await Promise.all([
    originOf(db, link),
    matters.one(db, caller.ability, link.matterId),
    entriesOf(db, [id]),
    isInside ? decisionsOf(db, linkSubject, id) : [],
    linkClock(deps, db),
    isInside ? panelsOf(deps, caller, {subject: linkSubject, id}, lang) : [],
    isInside ? timelineFor(deps, caller, linkSubject, id, lang, 5) : null,
  ])
  const entries = all.filter((entry) => isInside || !isInner(entry))
  const entryIds = entries.map((entry) => entry.id)
  const files = await filesForMany(deps, entrySubject, entryIds, t)
  const isTold = await tellsAgency(ctx, deps, link, origin)
  const identity = isTold ? identityOf(deps.keys, await petitionerOf(db, origin.id)) : null
  const links = actionsOf(link, origin, paper?.state === 'open' ? await pendingApproval(db, id) : undefined, reader)
  if (can(caller.ability, 'edit', linkSubject, link) && (await penApproval(db, caller.ability, paper)))
    links.push({
      name: 'signed-day',
      label: t('link.form.signedDay.title'),
      href: `${linkPath(id)}/signed-day`,
      next: false,
    })
  const returned = paper && link.state === 'returned' ? await lastRemarks(db, paper.id) : null
  const remindOn = link.state === 'sent' ? clock.nextReminder(link.lastNewsOn, link.reminders) : null
  const canReadApproval = paper && can(caller.ability, 'read', 'Decision', paper)
  show(ctx, deps, 'damrongtham/link/show', {
    id,
    state: link.state,
    letter: link.letter,
    dueOn: link.dueOn,
    answerBy: link.state === 'sent' ? link.dueOn : null,
    version: link.version,
    title: link.letter === null ? t('link.draft') : t('link.title', {letter: link.letter}),
    crumbs: linkCrumbs(link, t).map((crumb, at) => (at === 0 ? crumb : {...crumb, href: null})),
    lead: link.title,
    badge: linkBadge(link, reader.today, t),
    notice: noticeOf(link, entries, returned, reader),
    next: links.filter(({next}) => next),
    otherWays: links.filter(({next}) => !next),
    line: isInside && link.state === 'sent' ? linePath('something', '/', link.dueOn) : null,
    text: await letterModel(deps, link, origin, t),
    informant: identity && informantParts.flatMap((at) => optionalFact(t(`link.of.${at}`), identity[at])),
    entries: entries.map((entry) => ({
      ...entryItem(entry, files, t),
      ...correctionLinks(caller.ability, link, entry, all),
    })),
    facts: [
      ...(matter ? optionalFact(t('matter.one'), matterNumber(matter), {href: matterPath(matter.id)}) : []),
      ...optionalFact(t('link.field.agencyName'), link.agencyName),
      ...dayFacts(link, remindOn, reader),
      ...(canReadApproval ? optionalFact(t('link.signing'), t('link.memo'), {href: decisionPath(paper.id)}) : []),
    ],
    panels: panels.filter(({view}) => !view.startsWith('damrongtham/link/')),
    history: history?.events ?? [],
    allHistory: history?.all ?? null,
  })
}

async function showLetter(ctx: Ctx, deps: Deps): Promise<void> {
  const link = await openLink(ctx, deps)
  if (isEarlierLetter(link)) throw notFound()
  const {ability, actor} = ctx.state.caller
  const [origin, entries] = await Promise.all([originOf(deps.db, link), entriesOf(deps.db, [link.id])])
  const isRevealed =
    !actor.token &&
    can(ability, 'edit', linkSubject, link) &&
    namesInformant(link, origin) &&
    entries.some((it) => it.kind === 'revealed' && it.accountId === actor.accountId && it.onDay === deps.clock.today())
  const may = isRevealed || (await tellsAgency(ctx, deps, link, origin))
  const t = translatorFor(ctx)
  const toPrint = (await enclosedFiles(deps, link, t)).map(({name, href}) => ({
    text: t('link.printFile', {name}),
    href,
  }))
  const since = link.state === 'ended' ? [{text: t('link.notice.ended'), href: null}] : toPrint
  const identity = may ? identityOf(deps.keys, await petitionerOf(deps.db, origin.id)) : null
  const informant = Object.fromEntries(identity ? informantParts.map((at) => [at, identity[at] ?? '-']) : [])
  const fill = {
    ...informant,
    title: link.title,
    what: link.what,
    spot: link.spot ?? '',
    enclosures: link.enclosures ?? '',
  }
  await showIssued(ctx, deps, letterForm, link.id, {may: () => false, fill, since})
}

async function showReminder(ctx: Ctx, deps: Deps): Promise<void> {
  const link = await openLink(ctx, deps)
  const entries = await entriesOf(deps.db, [link.id])
  const reminder = entries.find(({kind, nth}) => kind === 'reminder' && String(nth) === ctx.params.nth)
  if (!reminder) throw notFound()
  const since = reminder.letter === null ? [{text: translatorFor(ctx)('link.unnumbered'), href: null}] : []
  await showIssued(ctx, deps, reminderForm, reminder.id, {fill: {title: link.title}, since})
}
