import {type Caller, can, type Translate, translator} from '#core'
import {type Day, formatBaht, fullName, type Lang} from '#thai'
import {callout, confirmButton, type Fact, type FormState, fact, type Panel, pageHead, withQuery} from '#web'
import {buildFileLifecycleMenu} from '../../duplicate/file-links.ts'
import {canEditEntryKind, canReadEntryKind} from '../../entry/entry.actions.ts'
import {buildFileEntryCards, buildFileEntryMenu} from '../../entry/entry.page.ts'
import {type AsOfAndKnownDates, listEntriesAsOf} from '../../entry/entry.ts'
import type {EntryKind} from '../../entry/entry-kind.ts'
import {handoverPath} from '../../handover/handover.ts'
import {officialLeavePath} from '../../leave/leave.ts'
import {salaryCeiling} from '../../position/position-level.ts'
import {
  canPrintPersonnelRecord,
  canPrintTransferOutRecord,
  isUncancelledTransferOut,
} from '../../record/official-record.ts'
import {unitsPath} from '../../unit/unit.ts'
import {unitLabelOnDate} from '../../unit/unit-directory.ts'
import {buildOfficialRecordAsOf, filterOfficialHistoryAsOf, type OfficialRecordAsOf} from '../moment/moment.file.ts'
import {asOfDatesToQueryParams, buildAsOfControls, type PointInTimeQueryParams} from '../moment/moment.page.ts'
import {formatPositionLevel, formatPositionName, officialPath, officialsPath} from '../official.ts'
import type {StatusRow} from '../official-file.store.ts'
import {atWorkStatus, isDepartedStatus, resolveOfficialStatus} from '../official-status.ts'
import {resolveOfficialSex} from '../sex.ts'
import {withStudyLeaveStatus} from '../study-leave.store.ts'
import {buildPersonnelFileActions, noPersonnelFileActions} from './actions.page.ts'
import {buildOfficialHistoryTables, describeOfficialServiceDates, describeProbationAndConduct} from './dated.page.ts'
import {buildOfficialPhotoPanel, buildPersonnelDocumentsPanel} from './documents.page.ts'
import type {OfficialFile, OfficialSummary} from './read-file.ts'
import {buildCareerTimeline, collectCareerTimelineSources} from './timeline.page.ts'

/** A link in the menu of a personnel file. */
type Link = {label: string; href: string}

type Content = Record<'print' | 'owner' | 'correction', string | null> & {
  entryMenu: {adds: (Link & {icon: string})[]; narrow: Link[]}
  changeMenu: (Link & {icon: string})[]
  timeline: object[]
  dated: {isFolded: boolean}[]
  documents: {files: object[]} | null
  panels: Panel[]
}

function buildMenuAndTabs(content: Content, t: Translate) {
  const {print, owner, correction, changeMenu, entryMenu, timeline, dated, documents, panels} = content
  return {
    menu: [
      ...(print ? [{label: t('official.paper.link'), href: print, icon: 'printer'}] : []),
      // The hyperlink to the official's self-service page is a menu item only if the user may correct the file.
      // Otherwise it is the page's main button.
      ...(owner && correction ? [{label: t('entry.owner.link'), href: owner, icon: 'user'}] : []),
      ...changeMenu,
      ...entryMenu.narrow.map((link) => ({...link, icon: 'lock'})),
      ...entryMenu.adds,
    ],
    hasCareer: timeline.length > 0 || dated.length > 0,
    hasFoldedTables: dated.some(({isFolded}) => isFolded),
    hasDocuments: documents !== null || panels.some(({tab}) => tab === 'documents'),
    documentCount: documents?.files.length ?? null,
  }
}

export type PersonnelFileViewer = {caller: Caller; lang: Lang; today: Day}

type CanReadField = (field: string) => boolean

/** What the page shows besides the file: the national id once it is revealed, or an upload that was refused. */
export type PersonnelFileExtras = {revealed?: string; upload?: FormState}

/**
 * Builds the page of a personnel file (`GET /personnel/officials/:id`). The model contains only values that the user
 * may see.
 */
export function officialPage(
  file: OfficialFile,
  reader: PersonnelFileViewer,
  params: PointInTimeQueryParams,
  shown: PersonnelFileExtras = {},
) {
  const page = {...buildSharedParts(file, file, null, reader, params), ...buildCurrentParts(file, reader, shown)}
  const t = translator(reader.lang)
  const frame = buildMenuAndTabs(page, t)
  if (can(reader.caller.ability, 'handOver', 'Official', file.row))
    frame.menu.push({label: t('succession.one'), href: handoverPath(file.row.id), icon: 'people'})
  const isMoving =
    file.row.isElsewhere === 1 ||
    file.orders.some(({order}) => isUncancelledTransferOut(order) && order.state === 'in-force')
  const forNewOffice =
    isMoving && page.print && canPrintTransferOutRecord(reader.caller, file.row)
      ? [{label: t('official.move.link'), href: `${page.print}?for=new-office`, icon: 'printer'}]
      : []
  return {
    ...page,
    ...frame,
    menu: [...forNewOffice, ...frame.menu, ...buildFileLifecycleMenu(reader.caller.ability, file, reader.today, t)],
  }
}

/** Builds the read-only page of a personnel file as of a past date, with only the values known for that date. */
export function personnelFileAsOfPage(
  file: OfficialSummary,
  moment: AsOfAndKnownDates,
  reader: PersonnelFileViewer,
  params: PointInTimeQueryParams,
) {
  const then = buildOfficialRecordAsOf(file, moment, reader.today)
  const at = {...file, row: then, rows: filterOfficialHistoryAsOf(file.rows, moment)}
  const page = {
    ...buildSharedParts(file, at, moment, reader, params),
    ...buildPastParts(then, at.rows.status, file.may, reader.lang),
  }
  return {...page, ...buildMenuAndTabs(page, translator(reader.lang))}
}

/**
 * Builds the parts shared by the current and past views of a personnel file. `at` is the version shown, but permissions
 * are always checked against the current `file`.
 */
function buildSharedParts(
  file: OfficialSummary,
  at: OfficialSummary,
  then: AsOfAndKnownDates | null,
  {caller, lang, today}: PersonnelFileViewer,
  params: PointInTimeQueryParams,
) {
  const t = translator(lang)
  const {row, may} = at
  const name = fullName(row)
  const path = officialPath(row.id)
  const locale = {t, lang}
  const moment = then ?? {asOf: today, knownOn: null}
  const cards = {
    row: file.row,
    entries: file.entries,
    moment,
    past: then !== null,
    mayKeep: (kind: EntryKind) => canEditEntryKind(caller.ability, kind, file.row),
    mayRead: (kind: EntryKind) => canReadEntryKind(caller.ability, kind, file.row),
  }
  const unit = unitLabelOnDate(at.directory, row.unitId, moment.asOf)
  const story = buildCareerTimeline(collectCareerTimelineSources(at, may, {moment: then, today}, t), locale)
  return {
    ...pageHead(name, {label: t('personnel.official.list.title'), href: officialsPath}),
    id: row.id,
    href: path,
    moment: buildAsOfControls(params, path, t),
    state:
      row.status === atWorkStatus && file.row.enteredOn > moment.asOf && then === null
        ? {label: t('personnel.official.list.entersOn', {day: file.row.enteredOn}), tone: 'neutral'}
        : row.status
          ? statusBadge(resolveOfficialStatus(withStudyLeaveStatus(row, file.studying)))
          : null,
    lead: [formatPositionName(row), unit].filter(Boolean).join(' · '),
    printed: t('official.file.printed', {today}),
    post: postFacts(at, unit, may, locale.t),
    entries: buildFileEntryCards(cards, locale),
    entryMenu: buildFileEntryMenu(cards, locale),
    print: canPrintPersonnelRecord(may) ? withQuery(`${path}/record`, asOfDatesToQueryParams(then)) : null,
    timeline: story.slice(0, openYears),
    earlier: story.length > openYears ? {years: story.slice(openYears)} : null,
  }
}

/** The number of recent years that the timeline shows expanded. Earlier years are collapsed. */
const openYears = 3

/** Builds the parts that only the current view of a personnel file has: actions, and values that have no history. */
function buildCurrentParts(
  file: OfficialFile,
  {caller, lang, today}: PersonnelFileViewer,
  {revealed, upload}: PersonnelFileExtras,
) {
  const {row, may} = file
  const t = translator(lang)
  const {ability} = caller
  const allowed = {
    correct: can(ability, 'correct', 'Official', row),
    reveal: file.maskedId !== null && can(ability, 'reveal', 'Official', row),
  }
  const path = officialPath(row.id)
  return {
    notices: noticesOf(file, may, today, t),
    personal: personFacts(file, may, t),
    contact: textFacts(file, may, t, ['phone', 'email']),
    leave: can(ability, 'read', 'OfficialLeave', row) ? officialLeavePath(row.id) : null,
    followUp: describeProbationAndConduct(row, may, {lang, t}, allowed.correct),
    identity: may('nationalId') ? {masked: file.maskedId, revealed: revealed ?? null} : null,
    reveal: allowed.reveal && revealed === undefined ? revealButton(path, t) : null,
    days: describeOfficialServiceDates(row, file.rows.status, may, {lang, t, today}),
    dated: buildOfficialHistoryTables(file, {t, lang, may, keeps: allowed.correct}),
    owner: row.id === caller.actor.officialId ? `${path}/owner` : null,
    history: {events: file.history.events, all: file.history.all},
    panels: file.panels,
    documents: buildPersonnelDocumentsPanel(file, allowed.correct, upload, t),
    photo: buildOfficialPhotoPanel(file, allowed.correct, t),
    correction: allowed.correct ? `${path}/correction` : null,
    ...buildPersonnelFileActions(row, ability, t),
    can: allowed,
  }
}

function buildPastParts(then: OfficialRecordAsOf, statuses: readonly StatusRow[], may: CanReadField, lang: Lang) {
  const t = translator(lang)
  const notice = then.known === 'yes' ? [] : [t(`entry.moment.${then.known}`)]
  return {
    notices: notice.map((text) => callout('info', null, text)),
    personal: [],
    contact: [],
    leave: null,
    followUp: [],
    identity: null,
    reveal: null,
    days: describeOfficialServiceDates({...then, retiresOn: null}, statuses, may, {lang, t, today: then.asOf}),
    dated: [],
    owner: null,
    history: null,
    panels: [],
    documents: null,
    photo: null,
    correction: null,
    ...noPersonnelFileActions,
    can: {correct: false, reveal: false},
  }
}

function statusBadge(status: string) {
  if (status === atWorkStatus) return {label: status, tone: 'good'}
  return {label: status, tone: isDepartedStatus(status) ? 'neutral' : 'attention'}
}

function postFacts({row}: OfficialSummary, unit: string | null, may: CanReadField, t: Translate): Fact[] {
  const salary = row.salary === null ? null : `${formatBaht(row.salary)} ${t('form.moneyUnit')}`
  const level = [
    fact(t('official.field.positionType'), row.positionType),
    fact(t('official.field.positionLevel'), row.positionLevel),
  ]
  return [
    fact(t('official.field.personnelType'), row.personnelType),
    fact(t('official.field.positionTitle'), row.positionTitle),
    ...(row.positionType === null && row.positionLevel === null ? [] : level),
    fact(t('official.field.positionNumber'), row.positionNumber),
    {
      ...fact(t('official.field.unitId'), unit),
      href: row.unitId ? `${unitsPath}/${row.unitId}` : null,
    },
    ...(may('salary') ? [fact(t('official.field.salary'), salary)] : []),
  ]
}

type TextField = 'education' | 'phone' | 'email'

const textFacts = ({row}: OfficialFile, may: CanReadField, t: Translate, fields: TextField[]): Fact[] =>
  fields.filter(may).map((field) => fact(t(`official.field.${field}`), row[field]))

function personFacts(file: OfficialFile, may: CanReadField, t: Translate): Fact[] {
  const {row} = file
  const sex = resolveOfficialSex(row)
  return [
    ...textFacts(file, may, t, ['education']),
    ...(may('sex')
      ? [fact(t('official.field.sex'), sex, {note: sex === row.sex ? null : t('official.sex.byTitle')})]
      : []),
  ]
}

/** Builds non-blocking warnings for registrars, such as a shared position number or a salary above the ceiling. */
function noticesOf({row, postShared, entries}: OfficialFile, may: CanReadField, today: Day, t: Translate) {
  const {positionType, positionLevel, salary} = row
  const texts: string[] = []
  if (postShared) texts.push(t('official.notice.postShared', {number: row.positionNumber ?? ''}))
  const ceiling = positionType && positionLevel ? salaryCeiling(positionType, positionLevel, today) : null
  if (may('salary') && salary !== null && ceiling !== null && salary > ceiling)
    texts.push(
      t('official.notice.aboveCeiling', {
        salary,
        ceiling,
        level: formatPositionLevel(positionType, positionLevel) ?? '',
      }),
    )
  const steps = entries.filter(({kind}) => kind === 'wage')
  const wage = listEntriesAsOf(steps, {shape: 'succession'}, {asOf: today, knownOn: null})[0]?.entry.details.wageAmount
  if (may('salary') && row.personnelType === 'ลูกจ้างประจำ' && wage && salary !== null && wage !== salary)
    texts.push(t('official.notice.otherWage', {wage, salary}))
  return texts.map((text) => callout('attention', null, text))
}

const revealButton = (path: string, t: Translate) =>
  confirmButton(
    {
      action: `${path}/revelation`,
      label: t('official.reveal.label'),
      what: t('official.reveal.what'),
      follows: [t('official.reveal.follows')],
      submit: t('official.reveal.submit'),
    },
    t,
  )
