// Builds the detail page of a leave request and its printable form.

import {type Caller, type Deps, type Translate, translator} from '#core'
import {type DocumentNote, findPrintedBlockSignerId, offerSignerLinks, pickDocumentSigner} from '#services/documents'
import {loadTimeline} from '#services/history'
import {loadSignerNotes} from '#services/signatures'
import {addDays, type Calendar, type Day, formatDay, fullName, type Lang} from '#thai'
import {type Ctx, callout, optionalFact} from '#web'
import {loadNameChangeEntries} from '../entry/entry.store.ts'
import {getDisplayNameAsOf} from '../entry/name-history.ts'
import {formatPositionName} from '../official/official.ts'
import {loadUnitDirectoryOnDate, unitDirectory} from '../unit/unit-directory.ts'
import {loadLeaveApproverTitle} from './approver.ts'
import {formatLeaveFormDate, loadLeaveFormContent, loadLeaveSigning, toActingLeaveSigner} from './as-signed.ts'
import {buildStoredLeaveFacts, toLeaveLimitKind} from './balance.ts'
import {formatLeavePeriods, formatLeaveSpan} from './count.page.ts'
import {canCountLeaveDays, countLeaveCalendarDays, countLeaveDays, withLeaveInterruptions} from './days.ts'
import {listLeaveApprovalWarnings, listUnpaidLeaveWarnings} from './effects.ts'
import {type LeaveLaw, loadLeaveLaw} from './law.ts'
import {loadLeaveFieldVisibility} from './leave.read.ts'
import type {LeaveRow} from './leave.store.ts'
import {isMedicalLeaveKind, leavePath, leavesPath, officialLeavePath} from './leave.ts'
import {loadOfficialLeaveProfiles} from './person.store.ts'
import {
  findLeavePostingOnDate,
  findUnitAtLeaveDecision,
  type OfficialLeaveProfile,
  omitLeaveFromProfile,
  validateLeaveWithinService,
} from './person.ts'
import {listLeaveConflicts} from './validation.ts'
import {canCancelOwnLeave, canDecideLeave, hasLeavePermission, isLeaveAwaitingDecision} from './waiting.ts'

const tones = {waiting: 'attention', approved: 'good', refused: 'neutral', cancelled: 'neutral'} as const

export const leaveStatusBadge = ({state, cancelFrom}: Pick<LeaveRow, 'state' | 'cancelFrom'>, t: Translate) =>
  cancelFrom
    ? {label: t('leave.cancelling'), tone: 'attention'}
    : {label: t(`leave.state.${state}`), tone: tones[state]}

export const officialLeaveCrumbs = ({id, name}: {id: string; name: string}, t: Translate) => [
  {label: t('leave.many'), href: leavesPath},
  {label: t('leave.of', {name}), href: officialLeavePath(id)},
]

export const leaveCrumbs = (row: LeaveRow, t: Translate) => [
  ...officialLeaveCrumbs({id: row.officialId, name: fullName(row)}, t),
  {label: `${t(`leave.kind.${row.kind}`)} · ${fullName(row)}`, href: leavePath(row.id)},
]

/**
 * Whether Mukda can print a form for this leave type. It has the regulation's form for vacation and its form for sick,
 * maternity and personal leave.
 */
export const hasPrintableLeaveForm = ({kind}: LeaveRow) =>
  isMedicalLeaveKind(kind) || ['vacation', 'personal', 'child-care', 'maternity'].includes(kind)

async function loadLeaveContext(deps: Deps, caller: Caller, row: LeaveRow) {
  const directory = await unitDirectory(deps.db)
  const person = (await loadOfficialLeaveProfiles(deps.db, [row.officialId])).get(row.officialId)!
  const unitId = findUnitAtLeaveDecision(person, row.decidedOn)
  const then = row.decidedOn ? await loadUnitDirectoryOnDate(deps.db, row.decidedOn) : directory
  const units = then.has(unitId) ? then : directory
  return {
    directory,
    person,
    unit: units.get(unitId),
    office: units.get(units.get(unitId)?.officeId ?? ''),
    law: await loadLeaveLaw(deps, deps.db),
    approver: await loadLeaveApproverTitle(deps, deps.db, {...row, unitId}, units),
    sees: await loadLeaveFieldVisibility(deps.db, caller, row, directory),
  }
}

function holidaysIn({fromDay, toDay}: LeaveRow, calendar: Calendar, lang: Lang) {
  const found = []
  for (let day = fromDay; day <= toDay; day = addDays(day, 1)) {
    const name = calendar.holiday(day)
    if (name) found.push({text: `${formatDay(day, lang, 'short')} ${name}`, href: null})
  }
  return found
}

function noticesOf(row: LeaveRow, calendar: Calendar, lang: Lang, t: Translate) {
  const now = countLeaveDays(row, calendar)
  const then = (row.approvedHalves ?? now * 2) / 2
  const notice = (key: string, values: Record<string, string | number> = {}, items: object[] = []) => [
    {tone: 'attention', title: null, text: t(key, values), items},
  ]
  const cancelled = row.cancelFrom && {...row, fromDay: row.cancelFrom, startsAtNoon: row.cancelFromNoon}
  return [
    ...(cancelled ? notice('leave.notice.cancelling', {when: formatLeaveSpan(cancelled, lang, t)}) : []),
    ...(row.state === 'approved' && then !== now
      ? notice('leave.notice.recounted', {was: then, now}, holidaysIn(row, calendar, lang))
      : []),
    ...(canCountLeaveDays(row, calendar) ? [] : notice('leave.problem.noHolidays')),
  ]
}

/**
 * Builds the warnings on a leave's page: effects that the approver should know, and conflicts with records entered
 * later.
 */
function warningsOf(person: OfficialLeaveProfile, row: LeaveRow, law: LeaveLaw, t: Translate) {
  const others = omitLeaveFromProfile(person, row.id)
  const messages = [
    ...[...listLeaveConflicts(others, row), ...validateLeaveWithinService(person, row, '')].map(({message}) => message),
    ...(row.state === 'waiting' ? listUnpaidLeaveWarnings(others, row, law) : []),
    ...listLeaveApprovalWarnings(others, row, law),
  ]
  return messages.map(({key, values}) => callout('attention', null, t(key, values)))
}

export async function leavePage(deps: Deps, caller: Caller, row: LeaveRow, lang: Lang, t: Translate) {
  const {ability} = caller
  const {directory, law, person, approver, sees, unit} = await loadLeaveContext(deps, caller, row)
  const day = (of: Day | null) => of && formatDay(of, lang, 'short')
  const link = (shown: boolean, end: string, icon: string, key = `leave.form.${end}.title`) =>
    shown ? [{label: t(key), href: `${leavePath(row.id)}/${end}`, icon}] : []
  const records = hasLeavePermission(ability, 'record', row)
  const isActive = row.state === 'waiting' || row.state === 'approved'
  const decides = canDecideLeave(ability, row, directory)
  const cancels = isActive && (records || canCancelOwnLeave(ability, row))
  const [next = null, ...menu] = [
    ...link(isLeaveAwaitingDecision(row) && decides, 'decision', 'check'),
    ...link(isLeaveAwaitingDecision(row) && records && !decides, 'decision', 'check', 'leave.signed.title'),
    ...link(hasPrintableLeaveForm(row) && sees.reason, 'print', 'printer', 'leave.print'),
    ...link(cancels, 'cancellation', 'close', row.state === 'waiting' ? 'leave.withdrawal.title' : undefined),
    ...link(records && isActive, 'correction', 'pencil'),
    ...link(records, 'mistake', 'trash'),
  ]
  const noteOn = await loadSignerNotes(deps.db, [row.id], t)
  const results = isActive ? law.results(buildStoredLeaveFacts(person, row, law), lang) : []
  const [correction = null] = link(records, 'correction', 'pencil')
  const split = withLeaveInterruptions(row, person.leaves)
  const counts = {counted: countLeaveDays(split, law.calendar), inARow: countLeaveCalendarDays(row)}
  return {
    title: `${t(`leave.kind.${row.kind}`)} · ${person.name}`,
    crumbs: [...officialLeaveCrumbs(person, t), {label: t(`leave.kind.${row.kind}`), href: null}],
    lead: isActive
      ? `${formatLeavePeriods(split, lang, t)} · ${t('leave.count.days', counts)}`
      : formatLeaveSpan(row, lang, t),
    ...{id: row.id, kind: row.kind, state: row.state, fromDay: row.fromDay, toDay: row.toDay, version: row.version},
    daysCounted: counts.counted,
    daysInARow: counts.inARow,
    badge: leaveStatusBadge(row, t),
    next,
    menu,
    notices: [...noticesOf(row, law.calendar, lang, t), ...(isActive ? warningsOf(person, row, law, t) : [])],
    facts: [
      ...optionalFact(t('leave.field.unit'), unit?.label ?? null),
      ...optionalFact(t('leave.field.reason'), row.reason && (sees.reason ? row.reason : t('leave.reasonHidden'))),
      ...optionalFact(t('leave.field.birthOn'), day(row.birthOn)),
      ...optionalFact(t('leave.field.ceremonyOn'), day(row.ceremonyOn)),
      ...optionalFact(t('leave.field.spousePostedOn'), day(row.spousePostedOn)),
      ...optionalFact(t('leave.field.returnedFrom'), row.returnedFrom && t(`leave.returnedFrom.${row.returnedFrom}`)),
      ...optionalFact(
        t('leave.field.hasCertificate'),
        row.hasCertificate !== null && sees.hasCertificate ? t(row.hasCertificate ? 'layout.yes' : 'layout.no') : null,
      ),
      ...optionalFact(t('leave.field.unpaidFrom'), day(row.unpaidFrom)),
      ...optionalFact(
        t('leave.field.isFullyPaid'),
        typeof row.isFullyPaid === 'number' ? t(row.isFullyPaid ? 'layout.yes' : 'layout.no') : null,
      ),
      ...optionalFact(t('leave.field.contact'), sees.contact ? row.contact : null),
      ...optionalFact(t('leave.field.standIn'), row.standIn),
      ...optionalFact(t('leave.field.askedOn'), day(row.askedOn)),
      ...optionalFact(t('leave.field.approver'), approver ?? t('leave.approver.department')),
      ...optionalFact(t('leave.field.decidedByName'), row.decidedByName, {
        note: noteOn(row.decidedByName, row.decidedOn),
      }),
      ...optionalFact(t('leave.field.signedAs'), row.signedAs && t(`leave.signedAs.${row.signedAs}`)),
      ...optionalFact(t('leave.field.decidedOn'), day(row.decidedOn)),
      ...optionalFact(t('leave.field.remark'), row.remark && (sees.remark ? row.remark : t('leave.reasonHidden'))),
    ],
    law: results.map((result) => (result.outcome === 'undecided' ? {...result, fix: correction} : result)),
    met: results.filter(({isMet}) => isMet).length,
    history: await loadTimeline(deps, caller, 'OfficialLeave', row.id, lang),
  }
}

/**
 * Lists the warnings and unmet rules for a leave request that awaits approval. The request's page shows them too, but
 * the approver may see only the printed leave form.
 */
export async function listLeaveWarningsForSigner(deps: Deps, row: LeaveRow, readerLang: Lang): Promise<DocumentNote[]> {
  if (row.state !== 'waiting') return []
  const person = (await loadOfficialLeaveProfiles(deps.db, [row.officialId])).get(row.officialId)!
  const law = await loadLeaveLaw(deps, deps.db)
  function warningsIn(lang: Lang): string[] {
    const t = translator(lang)
    const notices = [...noticesOf(row, law.calendar, lang, t), ...warningsOf(person, row, law, t)]
    const unmet = law.results(buildStoredLeaveFacts(person, row, law), lang).filter(({isMet}) => !isMet)
    return [
      ...notices.flatMap(({text}) => text ?? []),
      ...unmet.map(({sentence, citation, certainty}) => [sentence, citation, certainty].filter(Boolean).join(' · ')),
    ]
  }
  const shown = warningsIn(readerLang)
  return warningsIn('th').map((forSigner, at) => ({text: shown[at] ?? forSigner, href: null, forSigner}))
}

/** Loads who may sign a leave form that names no decider yet, and which of them the form names. */
async function loadFormSigner(deps: Deps, person: OfficialLeaveProfile, row: LeaveRow) {
  const signing = row.decidedByName ? null : await loadLeaveSigning(deps, person, row)
  if (!signing) return null
  const address = {kind: 'leave-form', subjectId: row.id}
  // A later choice for other forms says nothing about who signed a form that is already decided.
  const signer = row.decidedOn ? signing.signers[0] : await pickDocumentSigner(deps.db, address, signing)
  return {address, signing, signer}
}

/** Finds whom the latest printout of an undecided leave form named as its approver, or would name. */
export async function findLeaveFormSignerName(deps: Deps, row: LeaveRow) {
  const person = (await loadOfficialLeaveProfiles(deps.db, [row.officialId])).get(row.officialId)!
  const found = await loadFormSigner(deps, person, row)
  if (!found) return null
  const printedId = await findPrintedBlockSignerId(deps.db, found.address)
  return (found.signing.signers.find(({id}) => id === printedId) ?? found.signer).name
}

/** Lets a user who records or decides leave choose the signer on the print page of an undecided form. */
export async function offerLeaveSigners(ctx: Ctx, deps: Deps, row: LeaveRow): Promise<DocumentNote[]> {
  const {person} = await loadLeaveContext(deps, ctx.state.caller, row)
  const found = row.decidedOn ? null : await loadFormSigner(deps, person, row)
  return found ? offerSignerLinks(ctx, deps, found.address, found.signing, found.signer) : []
}

/**
 * Builds the printed leave form. Values that are not recorded stay blank, to be filled in by hand. `t` must be the Thai
 * translator.
 */
export async function leaveDocument(deps: Deps, caller: Caller, row: LeaveRow, t: Translate) {
  const {person, approver, unit, office} = await loadLeaveContext(deps, caller, row)
  const today = deps.clock.today()
  const asOf = row.decidedOn ?? today
  const names = (await loadNameChangeEntries(deps.db, [person.id])).get(person.id) ?? []
  const own = isMedicalLeaveKind(row.kind) ? 'sick' : row.kind
  const content = await loadLeaveFormContent(deps, person, row)
  const {addressee, statistics, deciderPost = [], span, days} = content
  const {fresh, carried, last, rows} = statistics
  const signer = (await loadFormSigner(deps, person, row))?.signer
  const acting = row.decidedOn ? content.acting : toActingLeaveSigner(signer)
  const kind = t(`leave.kind.${own}`)
  const name = row.kind === 'vacation' ? 'ใบลาพักผ่อน' : 'ใบลาป่วย ลาคลอดบุตร ลากิจส่วนตัว'
  return {
    title: `${name} ${person.name}`,
    crumbs: [],
    back: leavePath(row.id),
    formName: `แบบ${name}`,
    office: office?.name ?? '',
    askedOn: formatLeaveFormDate(row.askedOn),
    kind,
    to: addressee ?? approver,
    approverName: row.decidedByName ?? acting?.name ?? signer?.name ?? null,
    deciderPost,
    actingLines: acting?.lines ?? [],
    name: fullName(getDisplayNameAsOf(names, {asOf, knownOn: null}, today, row)),
    post: formatPositionName(findLeavePostingOnDate(person, asOf) ?? {}),
    unit: unit?.label ?? '',
    vacation:
      row.kind === 'vacation'
        ? {fresh, carried: carried === null ? null : `${carried}`, all: carried === null ? null : `${carried + fresh}`}
        : null,
    reason: row.reason,
    span,
    last,
    contact: row.contact,
    standIn: row.standIn,
    rows: rows.map(({kind, was, isRecorded}) => {
      const now = kind === toLeaveLimitKind(row.kind) ? days : 0
      return {kind: t(`leave.kind.${kind}`), was, now, all: was + now, isRecorded}
    }),
    isApproved: row.state === 'approved',
    isRefused: row.state === 'refused',
    isCancelled: row.state === 'cancelled',
    decidedByName: row.decidedByName,
    decidedOn: row.decidedOn && formatLeaveFormDate(row.decidedOn),
  }
}
