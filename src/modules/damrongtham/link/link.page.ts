import {type Ability, can, type Deps, type Translate, translator} from '#core'
import {decisionPath} from '#services/approvals'
import {type FileView, listFileViews, listFileViewsByRecord} from '#services/files'
import {type Day, formatDay, type Lang} from '#thai'
import {callout, optionalFact, type PanelLoader} from '#web'
import type {ActionLink, MatterSection} from '../matter/section.ts'
import type {MatterTable} from '../matter/tables.ts'
import {canRecordLinkAct, isRecordedForAgency, linkActNames, linkActs, linkEntryPermissions} from './entry.ts'
import {findRewordedLinkBody} from './letter.paper.ts'
import {
  listLinkEntries,
  listMatterLinks,
  loadLinkApprovalOutcomes,
  loadOriginMatter,
  serviceLinks,
} from './link.store.ts'
import {
  canReferMatter,
  disclosesInformant,
  isActiveLink,
  isDraftLink,
  isImportedLink,
  linkBadge,
  linkEnclosureSubject,
  linkEntryPath,
  linkEntrySubject,
  linkPath,
  linkSubject,
  newLinkPath,
  wasReturnedBySigner,
} from './link.ts'
import {findPendingLinkApproval, type PendingLinkApproval} from './signer.ts'
import type {LinkActName, LinkEntryTable, LinkTable} from './tables.ts'

export type LinkViewer = {ability: Ability; accountId: string | null; today: Day; lang: Lang; t: Translate}

/**
 * Lists the actions that the user can take on a referral. `approvalRequest` is the request that awaits a signature, if
 * any.
 */
export function listLinkActions(
  link: LinkTable,
  origin: MatterTable,
  approvalRequest: PendingLinkApproval,
  reader: LinkViewer,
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
  const awaited: LinkActName[] =
    link.state === 'answered' ? ['accepted', 'more'] : [link.receivedOn ? 'answer' : 'receipt']
  return [
    ...(signs ? [linkTo('sign', true, decisionPath(approvalRequest.id))] : []),
    ...(records ? [linkTo('pen', false, `${decisionPath(approvalRequest.id)}/paper`)] : []),
    ...(canEdit && isDraftLink(link) ? [linkTo('correct', link.state === 'returned')] : []),
    ...(canEdit && link.state === 'not-ours' ? [linkTo('on', true)] : []),
    ...linkActNames
      .filter((name) => canRecordLinkAct(ability, linkActs[name], link) && linkActs[name].when(link, origin))
      .map((name) => {
        const onPaper = isRecordedForAgency(ability, linkActs[name], link)
        const label = t(`link.act.${name}.${onPaper ? 'paper' : 'label'}`)
        return {name, label, href: `${linkPath(link.id)}/${name}`, next: !onPaper && awaited.includes(name)}
      }),
  ]
}

export const isInternalLinkEntry = ({kind}: LinkEntryTable): boolean =>
  kind in linkActs && linkActs[kind as LinkActName].inner === true

export const buildLinkEntryItem = (entry: LinkEntryTable, files: Map<string, FileView[]>, t: Translate) => ({
  kind: entry.kind,
  what: entry.nth === null ? t(`link.kind.${entry.kind}`) : t('link.nthReminder', {nth: entry.nth}),
  onDay: entry.onDay,
  by: entry.kind in linkActs ? t(entry.onPaper ? 'link.fromPaper' : 'link.by', {name: entry.recordedByName}) : null,
  words: entry.words,
  paperNumber: entry.onPaper ? entry.letter : null,
  dueOn: entry.kind === 'more' ? entry.dueOn : null,
  agency: entry.agencyName,
  letter: entry.kind === 'reminder' ? `${linkPath(entry.linkId)}/reminders/${entry.nth}` : null,
  files: files.get(entry.id) ?? [],
})

export function linkEntryCorrectionPaths(
  ability: Ability,
  link: LinkTable,
  entry: LinkEntryTable,
  all: readonly LinkEntryTable[],
) {
  const {correct, withdraw} = linkEntryPermissions(ability, link, entry, all)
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
    t(`link.informant.${disclosesInformant(link, origin) ? link.informant : 'blank'}`),
  ),
]

/** Builds the model for the view `damrongtham/link/_letter`. */
export const buildLinkLetterModel = async (deps: Deps, link: LinkTable, origin: MatterTable, t: Translate) => ({
  facts: letterFacts(link, origin, t),
  what: link.what,
  reworded: await findRewordedLinkBody(deps, link),
  files: await listLinkEnclosures(deps, link, t),
  print: isImportedLink(link) ? null : `${linkPath(link.id)}/print`,
})

export const listLinkEnclosures = async (deps: Deps, link: LinkTable, t: Translate) =>
  link.enclosedFiles && link.state !== 'ended' ? listFileViews(deps, linkEnclosureSubject, link.id, t) : []

export function buildLinkDateFacts(link: LinkTable, remindOn: Day | null, {lang, t}: LinkViewer) {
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
export function buildLinkNotice(
  link: LinkTable,
  entries: LinkEntryTable[],
  request: {ending: string | undefined; remarks: string | null},
  {t}: LinkViewer,
) {
  const notice = (tone: string, title: string, text: string | null) => callout(tone, title, text)
  const last = entries.find((entry) => !isInternalLinkEntry(entry) && entry.kind !== 'receipt')
  if (link.state === 'proposed') return notice('info', t('link.state.proposed'), t('link.notice.proposed'))
  if (link.state === 'returned')
    return wasReturnedBySigner(request.ending)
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
export const linkSection: MatterSection = async ({deps, caller, matter, may, lang, t}) => {
  const {db} = deps
  const all = await listMatterLinks(db, matter.id)
  const label = t(all.length === 0 ? 'link.way.new' : 'link.way.another')
  const next = matter.state === 'ours' && matter.nature !== 'consumer' && !all.some(isActiveLink)
  const first = may.keep && canReferMatter(matter) ? [{name: 'link', label, href: newLinkPath(matter.id), next}] : []
  if (all.length === 0) return {ways: first}
  const reader = {ability: caller.ability, accountId: caller.actor.accountId, today: deps.clock.today(), lang, t}
  const linkIds = all.map(({id}) => id)
  const entries = (await listLinkEntries(db, linkIds)).filter((entry) => !isInternalLinkEntry(entry))
  const answers = entries.filter(({kind}) => kind === 'answer')
  const answerIds = answers.map(({id}) => id)
  const files = await listFileViewsByRecord(deps, linkEntrySubject, answerIds, t)
  const endings = await loadLinkApprovalOutcomes(db, all)
  const rows = await Promise.all(
    all.map(async (link) => {
      const approvalRequest = link.state === 'proposed' ? await findPendingLinkApproval(db, link.id) : undefined
      const links = listLinkActions(link, matter, approvalRequest, reader).filter(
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
        last: last ? buildLinkEntryItem(last, files, t) : null,
        ways: links,
      }
    }),
  )
  const awaited = rows.flatMap(({ways: links, agencyName}) =>
    links
      .filter((link) => link.next)
      .map((link) => (rows.filter(isActiveLink).length > 1 ? {...link, label: `${link.label} · ${agencyName}`} : link)),
  )
  const model = {links: rows.map((row) => ({...row, ways: row.ways.filter((link) => !link.next)}))}
  return {main: {view: 'damrongtham/link/_links', model, tab: 'links'}, ways: [...awaited, ...first]}
}

export const linkLetterPanel: PanelLoader = async (deps, {ability}, of, lang) => {
  const {db} = deps
  const link = await serviceLinks.one(db, ability, of.id)
  if (!link) return []
  const model = await buildLinkLetterModel(deps, link, await loadOriginMatter(db, link), translator(lang))
  return [{view: 'damrongtham/link/_letter', model}]
}
