import {type Ability, can, type Deps, type Translate, translator} from '#core'
import {decisionPath} from '#services/approvals'
import {filesFor, filesForMany, type ShownFile} from '#services/files'
import {type Day, formatDay, type Lang} from '#thai'
import {callout, optionalFact, type PanelsFor} from '#web'
import type {ActionLink, Section} from '../matter/section.ts'
import type {MatterTable} from '../matter/tables.ts'
import {actNames, acts, allowedCorrections, isOnPaper, mayEnter} from './entry.ts'
import {rewordedLetter} from './letter.paper.ts'
import {entriesOf, lastEndings, links, linksOf, originOf} from './link.store.ts'
import {
  enclosureSubject,
  entrySubject,
  isDraft,
  isEarlierLetter,
  isLive,
  isSendable,
  linkBadge,
  linkEntryPath,
  linkPath,
  linkSubject,
  namesInformant,
  newLinkPath,
  wasSentBack,
} from './link.ts'
import {type PendingApproval, pendingApproval} from './signer.ts'
import type {ActName, EntryTable, LinkTable} from './tables.ts'

export type Reader = {ability: Ability; accountId: string | null; today: Day; lang: Lang; t: Translate}

/**
 * Lists the actions that the user can take on a referral. `approvalRequest` is the request that awaits a signature, if
 * any.
 */
export function actionsOf(
  link: LinkTable,
  origin: MatterTable,
  approvalRequest: PendingApproval,
  reader: Reader,
): ActionLink[] {
  const {ability, accountId, t} = reader
  const linkTo = (name: string, next: boolean, href = `${linkPath(link.id)}/${name}`) => ({
    name,
    label: t(`link.way.${name}`),
    href,
    next,
  })
  const canEdit = can(ability, 'edit', linkSubject, link)
  const signs = approvalRequest && can(ability, 'decide', 'DecisionStep', approvalRequest)
  const records = approvalRequest && canEdit && approvalRequest.proposedBy !== accountId
  const awaited: ActName[] = link.state === 'answered' ? ['accepted', 'more'] : [link.receivedOn ? 'answer' : 'receipt']
  return [
    ...(signs ? [linkTo('sign', true, decisionPath(approvalRequest.id))] : []),
    ...(records ? [linkTo('pen', false, `${decisionPath(approvalRequest.id)}/paper`)] : []),
    ...(canEdit && isDraft(link) ? [linkTo('correct', link.state === 'returned')] : []),
    ...(canEdit && link.state === 'not-ours' ? [linkTo('on', true)] : []),
    ...actNames
      .filter((name) => mayEnter(ability, acts[name], link) && acts[name].when(link, origin))
      .map((name) => {
        const onPaper = isOnPaper(ability, acts[name], link)
        const label = t(`link.act.${name}.${onPaper ? 'paper' : 'label'}`)
        return {name, label, href: `${linkPath(link.id)}/${name}`, next: !onPaper && awaited.includes(name)}
      }),
  ]
}

export const isInner = ({kind}: EntryTable): boolean => kind in acts && acts[kind as ActName].inner === true

export const entryItem = (entry: EntryTable, files: Map<string, ShownFile[]>, t: Translate) => ({
  kind: entry.kind,
  what: entry.nth === null ? t(`link.kind.${entry.kind}`) : t('link.nthReminder', {nth: entry.nth}),
  onDay: entry.onDay,
  by: entry.kind in acts ? t(entry.onPaper ? 'link.fromPaper' : 'link.by', {name: entry.recordedByName}) : null,
  words: entry.words,
  paperNumber: entry.onPaper ? entry.letter : null,
  dueOn: entry.kind === 'more' ? entry.dueOn : null,
  agency: entry.agencyName,
  letter: entry.kind === 'reminder' ? `${linkPath(entry.linkId)}/reminders/${entry.nth}` : null,
  files: files.get(entry.id) ?? [],
})

export function correctionLinks(ability: Ability, link: LinkTable, entry: EntryTable, all: readonly EntryTable[]) {
  const {correct, withdraw} = allowedCorrections(ability, link, entry, all)
  const path = linkEntryPath(link.id, entry.id)
  return {correct: correct ? `${path}/correction` : null, withdraw: withdraw ? `${path}/withdrawal` : null}
}

/** Builds the labelled values that summarise a referral letter. */
const letterFacts = (link: LinkTable, origin: MatterTable, t: Translate) => [
  ...optionalFact(t('link.field.addressee'), link.addressee, {note: link.asked ? t('link.worded.request') : null}),
  ...optionalFact(t('link.field.title'), link.title),
  ...optionalFact(t('link.field.enclosures'), link.enclosures),
  ...optionalFact(t('link.field.spot'), link.spot),
  ...optionalFact(t('link.field.soFar'), t(`link.soFar.${link.soFar}`)),
  ...optionalFact(
    t('link.field.informant'),
    t(`link.informant.${namesInformant(link, origin) ? link.informant : 'blank'}`),
  ),
]

/** Builds the model for the view `damrongtham/link/_letter`. */
export const letterModel = async (deps: Deps, link: LinkTable, origin: MatterTable, t: Translate) => ({
  facts: letterFacts(link, origin, t),
  what: link.what,
  reworded: await rewordedLetter(deps, link),
  files: await enclosedFiles(deps, link, t),
  print: isEarlierLetter(link) ? null : `${linkPath(link.id)}/print`,
})

export const enclosedFiles = async (deps: Deps, link: LinkTable, t: Translate) =>
  link.enclosedFiles && link.state !== 'ended' ? filesFor(deps, enclosureSubject, link.id, t) : []

export function dayFacts(link: LinkTable, remindOn: Day | null, {lang, t}: Reader) {
  const day = (name: string, is: Day | null, note: string | null = null) =>
    optionalFact(t(`link.field.${name}`), is && formatDay(is, lang, 'long'), {note})
  const {countsFrom, receivedOn} = link
  const deemed = countsFrom !== null && countsFrom !== receivedOn
  return [
    ...day('sentOn', link.sentOn),
    ...day('receivedOn', receivedOn),
    ...day('dueOn', link.dueOn, deemed ? t(receivedOn ? 'link.lateReceipt' : 'link.deemed', {day: countsFrom}) : null),
    ...day('reportedOn', link.reportedOn),
    ...day('remindOn', remindOn),
  ]
}

/**
 * Builds the notice at the top of a referral's page. `request` holds the outcome and comments of the last approval
 * request.
 */
export function noticeOf(
  link: LinkTable,
  entries: EntryTable[],
  request: {ending: string | undefined; remarks: string | null},
  {t}: Reader,
) {
  const notice = (tone: string, title: string, text: string | null) => callout(tone, title, text)
  const last = entries.find((entry) => !isInner(entry) && entry.kind !== 'receipt')
  if (link.state === 'proposed') return notice('info', t('link.state.proposed'), t('link.notice.proposed'))
  if (link.state === 'returned')
    return wasSentBack(request.ending)
      ? notice('attention', t('link.notice.returned'), request.remarks)
      : notice('info', t('link.notice.draft'), null)
  if (link.state === 'ended') return notice('neutral', t(`link.kind.${last?.kind ?? 'ended'}`), t('link.notice.ended'))
  if (link.state !== 'sent') return null
  if (last?.kind === 'reminder')
    return notice(
      'attention',
      t('link.nthReminder', {nth: last.nth ?? 1}),
      t('link.notice.reminded', {day: last.onDay}),
    )
  if (last?.kind === 'more') return notice('attention', t('link.kind.more'), last.words)
  if (last?.kind === 'moved') return notice('info', t('link.kind.moved'), t('link.notice.moved', {to: link.addressee}))
  return link.agencyId === null && !link.receivedOn ? notice('info', t('link.notice.byPost'), null) : null
}

/** The section of a matter's page that lists its referrals. */
export const linkSection: Section = async ({deps, caller, matter, may, lang, t}) => {
  const {db} = deps
  const all = await linksOf(db, matter.id)
  const label = t(all.length === 0 ? 'link.way.new' : 'link.way.another')
  const next = matter.state === 'ours' && matter.nature !== 'consumer' && !all.some(isLive)
  const first = may.keep && isSendable(matter) ? [{name: 'link', label, href: newLinkPath(matter.id), next}] : []
  if (all.length === 0) return {ways: first}
  const reader = {ability: caller.ability, accountId: caller.actor.accountId, today: deps.clock.today(), lang, t}
  const linkIds = all.map(({id}) => id)
  const entries = (await entriesOf(db, linkIds)).filter((entry) => !isInner(entry))
  const answers = entries.filter(({kind}) => kind === 'answer')
  const answerIds = answers.map(({id}) => id)
  const files = await filesForMany(deps, entrySubject, answerIds, t)
  const endings = await lastEndings(db, all)
  const rows = await Promise.all(
    all.map(async (link) => {
      const approvalRequest = link.state === 'proposed' ? await pendingApproval(db, link.id) : undefined
      const links = actionsOf(link, matter, approvalRequest, reader).filter(
        ({name}) => name !== 'disclosed' && name !== 'revealed',
      )
      const isAnswered = link.state === 'answered' || link.state === 'checked'
      const last = (isAnswered ? answers : entries).find(({linkId}) => linkId === link.id)
      const {id, state, letter, agencyName, sentOn} = link
      const days = {sentOn, dueOn: state === 'sent' ? link.dueOn : null}
      const shown = {href: linkPath(id), badge: linkBadge(link, reader.today, t, endings.get(id))}
      return {
        id,
        state,
        letter,
        agencyName,
        ...days,
        ...shown,
        last: last ? entryItem(last, files, t) : null,
        ways: links,
      }
    }),
  )
  const awaited = rows.flatMap(({ways: links, agencyName}) =>
    links
      .filter((link) => link.next)
      .map((link) => (rows.filter(isLive).length > 1 ? {...link, label: `${link.label} · ${agencyName}`} : link)),
  )
  const model = {links: rows.map((row) => ({...row, ways: row.ways.filter((link) => !link.next)}))}
  return {main: {view: 'damrongtham/link/_links', model, tab: 'links'}, ways: [...awaited, ...first]}
}

export const letterPanel: PanelsFor = async (deps, {ability}, of, lang) => {
  const {db} = deps
  const link = await links.one(db, ability, of.id)
  if (!link) return []
  const model = await letterModel(deps, link, await originOf(db, link), translator(lang))
  return [{view: 'damrongtham/link/_letter', model}]
}
