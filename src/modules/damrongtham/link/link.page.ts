import {type Ability, can, type Deps, type Translate, translator} from '#core'
import {decisionPath} from '#services/approvals'
import {type FileView, listFileViews, listFileViewsByRecord} from '#services/files'
import {type Day, formatDay, type Lang} from '#thai'
import {callout, optionalFact, type PanelLoader} from '#web'
import {listLetterHeads} from '../letters/letters.store.ts'
import type {ActionLink, MatterSection} from '../matter/section.ts'
import type {MatterTable} from '../matter/tables.ts'
import {
  canRecordReferralEntry,
  getReferralEntryPermissions,
  isEnteredOnAgencyBehalf,
  referralEntryTypeNames,
  referralEntryTypes,
} from './entry.ts'
import {findRewordedReferralBody} from './letter.paper.ts'
import {
  listMatterReferrals,
  listReferralEntries,
  loadReferralApprovalOutcomes,
  loadReferralOriginalMatter,
  referralEntity,
} from './link.store.ts'
import {
  canReferMatter,
  disclosesInformant,
  isActiveReferral,
  isDraftReferral,
  isImportedReferral,
  newReferralPath,
  referralBadge,
  referralDocumentType,
  referralEnclosureSubject,
  referralEntryPath,
  referralEntrySubject,
  referralPath,
  referralSubject,
  wasReturnedBySigner,
} from './link.ts'
import {findPendingReferralApproval, type PendingReferralApproval} from './signer.ts'
import type {ReferralEntryTable, ReferralEntryTypeName, ReferralTable} from './tables.ts'

export type ReferralViewer = {ability: Ability; accountId: string | null; today: Day; lang: Lang; t: Translate}

/**
 * Lists the actions that the user can take on a referral. `approvalRequest` is the request that awaits a signature, if
 * any.
 */
export function listReferralActions(
  link: ReferralTable,
  origin: MatterTable,
  approvalRequest: PendingReferralApproval,
  reader: ReferralViewer,
): ActionLink[] {
  const {ability, accountId, t} = reader
  const linkTo = (name: string, next: boolean, href = `${referralPath(link.id)}/${name}`) => ({
    name,
    label: t(`link.way.${name}`),
    href,
    next,
  })
  const canEdit = can(ability, 'edit', referralSubject, link)
  const signs = approvalRequest && can(ability, 'decide', 'DecisionStep', approvalRequest)
  const records = approvalRequest && canEdit && approvalRequest.proposedBy !== accountId
  const awaited: ReferralEntryTypeName[] =
    link.state === 'answered' ? ['accepted', 'more'] : [link.receivedOn ? 'answer' : 'receipt']
  return [
    ...(signs ? [linkTo('sign', true, decisionPath(approvalRequest.id))] : []),
    ...(records ? [linkTo('pen', false, `${decisionPath(approvalRequest.id)}/paper`)] : []),
    ...(canEdit && isDraftReferral(link) ? [linkTo('correct', link.state === 'returned')] : []),
    ...(canEdit && link.state === 'not-ours' ? [linkTo('on', true)] : []),
    ...referralEntryTypeNames
      .filter(
        (name) =>
          canRecordReferralEntry(ability, referralEntryTypes[name], link) &&
          referralEntryTypes[name].when(link, origin),
      )
      .map((name) => {
        const onPaper = isEnteredOnAgencyBehalf(ability, referralEntryTypes[name], link)
        const label = t(`link.act.${name}.${onPaper ? 'paper' : 'label'}`)
        return {name, label, href: `${referralPath(link.id)}/${name}`, next: !onPaper && awaited.includes(name)}
      }),
  ]
}

export const isInternalReferralEntry = ({kind}: ReferralEntryTable): boolean =>
  kind in referralEntryTypes && referralEntryTypes[kind as ReferralEntryTypeName].inner === true

export const buildReferralEntryItem = (entry: ReferralEntryTable, files: Map<string, FileView[]>, t: Translate) => ({
  kind: entry.kind,
  what: entry.nth === null ? t(`link.kind.${entry.kind}`) : t('link.nthReminder', {nth: entry.nth}),
  onDay: entry.onDay,
  by:
    entry.kind in referralEntryTypes
      ? t(entry.onPaper ? 'link.fromPaper' : 'link.by', {name: entry.recordedByName})
      : null,
  words: entry.words,
  paperNumber: entry.onPaper ? entry.letter : null,
  dueOn: entry.kind === 'more' ? entry.dueOn : null,
  agency: entry.agencyName,
  letter: entry.kind === 'reminder' ? `${referralPath(entry.linkId)}/reminders/${entry.nth}` : null,
  files: files.get(entry.id) ?? [],
})

export function referralEntryCorrectionPaths(
  ability: Ability,
  link: ReferralTable,
  entry: ReferralEntryTable,
  all: readonly ReferralEntryTable[],
) {
  const {correct, withdraw} = getReferralEntryPermissions(ability, link, entry, all)
  const path = referralEntryPath(link.id, entry.id)
  return {correct: correct ? `${path}/correction` : null, withdraw: withdraw ? `${path}/withdrawal` : null}
}

/** Builds the labelled values that summarise a referral letter. */
const letterFacts = (link: ReferralTable, origin: MatterTable, t: Translate) => [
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

/** Lists what staff typed into the letter's head and foot, so that a signer on screen sees who gets a copy. */
const listTypedHeadFacts = async ({db}: Deps, {id}: ReferralTable, t: Translate) =>
  (await listLetterHeads(db, [id], referralDocumentType))
    .flatMap(({texts}) => texts)
    .flatMap(([name, value]) => optionalFact(t(`wording.field.${name}`), value))

/** Builds the model for the view `damrongtham/link/_letter`. */
export const buildReferralLetterModel = async (deps: Deps, link: ReferralTable, origin: MatterTable, t: Translate) => ({
  facts: [...letterFacts(link, origin, t), ...(await listTypedHeadFacts(deps, link, t))],
  what: link.what,
  reworded: await findRewordedReferralBody(deps, link),
  files: await listReferralEnclosures(deps, link, t),
  print: isImportedReferral(link) ? null : `${referralPath(link.id)}/print`,
})

export const listReferralEnclosures = async (deps: Deps, link: ReferralTable, t: Translate) =>
  link.enclosedFiles && link.state !== 'ended' ? listFileViews(deps, referralEnclosureSubject, link.id, t) : []

export function buildReferralDateDetails(link: ReferralTable, remindOn: Day | null, {lang, t}: ReferralViewer) {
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
export function buildReferralNotice(
  link: ReferralTable,
  entries: ReferralEntryTable[],
  request: {ending: string | undefined; remarks: string | null},
  {t}: ReferralViewer,
) {
  const notice = (tone: string, title: string, text: string | null) => callout(tone, title, text)
  const last = entries.find((entry) => !isInternalReferralEntry(entry) && entry.kind !== 'receipt')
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
export const referralSection: MatterSection = async ({deps, caller, matter, may, lang, t}) => {
  const {db} = deps
  const all = await listMatterReferrals(db, matter.id)
  const label = t(all.length === 0 ? 'link.way.new' : 'link.way.another')
  const next = matter.state === 'ours' && matter.nature !== 'consumer' && !all.some(isActiveReferral)
  const first =
    may.keep && canReferMatter(matter) ? [{name: 'link', label, href: newReferralPath(matter.id), next}] : []
  if (all.length === 0) return {ways: first}
  const reader = {ability: caller.ability, accountId: caller.actor.accountId, today: deps.clock.today(), lang, t}
  const linkIds = all.map(({id}) => id)
  const entries = (await listReferralEntries(db, linkIds)).filter((entry) => !isInternalReferralEntry(entry))
  const answers = entries.filter(({kind}) => kind === 'answer')
  const answerIds = answers.map(({id}) => id)
  const files = await listFileViewsByRecord(deps, referralEntrySubject, answerIds, t)
  const endings = await loadReferralApprovalOutcomes(db, all)
  const rows = await Promise.all(
    all.map(async (link) => {
      const approvalRequest = link.state === 'proposed' ? await findPendingReferralApproval(db, link.id) : undefined
      const links = listReferralActions(link, matter, approvalRequest, reader).filter(
        ({name}) => name !== 'disclosed' && name !== 'revealed',
      )
      const isAnswered = link.state === 'answered' || link.state === 'checked'
      const last = (isAnswered ? answers : entries).find(({linkId}) => linkId === link.id)
      const {id, state, letter, agencyName, sentOn} = link
      const days = {sentOn, dueOn: state === 'sent' ? link.dueOn : null}
      const shown = {href: referralPath(id), badge: referralBadge(link, reader.today, t, endings.get(id))}
      return {
        id,
        state,
        letter,
        agencyName,
        ...days,
        ...shown,
        last: last ? buildReferralEntryItem(last, files, t) : null,
        ways: links,
      }
    }),
  )
  const awaited = rows.flatMap(({ways: links, agencyName}) =>
    links
      .filter((link) => link.next)
      .map((link) =>
        rows.filter(isActiveReferral).length > 1 ? {...link, label: `${link.label} · ${agencyName}`} : link,
      ),
  )
  const model = {links: rows.map((row) => ({...row, ways: row.ways.filter((link) => !link.next)}))}
  return {main: {view: 'damrongtham/link/_links', model, tab: 'links'}, ways: [...awaited, ...first]}
}

export const referralLetterPanel: PanelLoader = async (deps, {ability}, of, lang) => {
  const {db} = deps
  const link = await referralEntity.one(db, ability, of.id)
  if (!link) return []
  const model = await buildReferralLetterModel(deps, link, await loadReferralOriginalMatter(db, link), translator(lang))
  return [{view: 'damrongtham/link/_letter', model}]
}
