import {type Action, can, type Translate} from '#core'
import {formatPositionName} from '#modules/personnel'
import {type RecordTimeline, toHistoryViewModel} from '#services/history'
import {type Day, fiscalYearOf, formatDay, fullName, type Lang} from '#thai'
import {confirmButton, fact, type PageViewerContext, type Panel, pageHead} from '#web'
import {auditTabs} from '../../audit-tabs.ts'
import type {AuditorStatus} from '../../auditor-status.ts'
import {auditorRelativesPath} from '../../fieldwork/team/auditor-kin.ts'
import type {AuditorDutyTable, AuditorTrainingTable, IndependenceConfirmationTable} from '../../tables.ts'
import type {AuditorRecords, AuditorRow, AuditUnit} from './auditor.store.ts'
import {auditorPath, auditorsPath, independenceConfirmationPath, isDutyActiveOn, minutesToHours} from './auditor.ts'

type AuditUnitData = {
  unit: AuditUnit
  withoutAccount: string[]
  confirmations: IndependenceConfirmationTable[]
  panels: Panel[]
}

type AuditorsPageData = {
  rows: AuditorRow[]
  standings: Map<string, AuditorStatus>
  units: AuditUnitData[]
  isUnlisted: boolean
}

/** Builds the page on the independence of the audit unit and its auditors. */
export function auditorsPage(
  {rows, standings, units, isUnlisted}: AuditorsPageData,
  {ability, lang, today, t}: PageViewerContext,
) {
  const title = t('audit.auditors.title')
  return {
    title,
    ...auditTabs('auditors', ability, t),
    lead: t('audit.auditors.lead', {count: rows.length, year: fiscalYearOf(today)}),
    units: units.map(({unit, confirmations, panels}) => ({
      name: unit.name,
      facts: unitFacts(unit, confirmations, lang, t),
      confirm: can(ability, 'confirm', 'AuditUnit', unit) ? independenceConfirmationPath(unit.id) : null,
      confirmations: confirmations.map((row) =>
        yearlyActRow(
          row,
          row.confirmedOn,
          independenceConfirmationPath(unit.id),
          can(ability, 'confirm', 'AuditUnit', unit),
        ),
      ),
      panels,
    })),
    isUnlisted,
    items: rows.map((row) => ({
      ...buildAuditorItem(row, standings.get(row.id), lang, t),
      withoutAccount: units.some(({withoutAccount}) => withoutAccount.includes(row.id)),
    })),
    next: null,
    total: rows.length,
    empty: {why: t('audit.auditors.none'), todo: t('audit.auditors.noneTodo'), action: null},
  }
}

const yearlyActRow = (
  {id, fiscalYear}: {id: string; fiscalYear: number | null},
  doneOn: Day,
  path: string,
  mayCorrect: boolean,
) => ({
  doneOn,
  fiscalYear,
  correction: mayCorrect ? `${path}/${id}/edit` : null,
  mistake: mayCorrect ? `${path}/${id}/mistake` : null,
})

function unitFacts(unit: AuditUnit, confirmations: IndependenceConfirmationTable[], lang: Lang, t: Translate) {
  const [latest] = confirmations
  return [
    fact(t('audit.unit.reportsTo'), unit.aboveName, {href: `/personnel/units/${unit.id}`}),
    fact(
      t('audit.unit.confirmedOn'),
      latest ? formatDay(latest.confirmedOn, lang, 'long') : t('audit.unit.neverConfirmed'),
      {note: latest ? latest.recordedByName : null},
    ),
    ...(latest?.limits ? [fact(t('audit.unit.limits'), latest.limits)] : []),
  ]
}

function buildAuditorItem(row: AuditorRow, standing: AuditorStatus | undefined, lang: Lang, t: Translate) {
  const acknowledged = standing?.ethicsAcknowledgedOn ?? null
  return {
    id: row.id,
    href: auditorPath(row.id),
    name: fullName(row),
    position: formatPositionName(row),
    otherDuties: standing?.otherDuties.map((kind) => t(`audit.duty.${kind}`)).join(', ') || null,
    committeeDuties: standing?.committeeDuties ?? 0,
    trainingHours: standing?.trainingHours ?? 0,
    acknowledgedOn: acknowledged,
    acknowledged: acknowledged ? formatDay(acknowledged, lang, 'short') : t('audit.auditor.notAcknowledged'),
  }
}

type AuditorPageData = {
  row: AuditorRow
  standing: AuditorStatus | undefined
  records: AuditorRecords
  panels: Panel[]
  history: RecordTimeline
}

/** Builds the page of one auditor, with other duties, training and acknowledgements of the code of ethics. */
export function auditorPage(
  {row, standing, records, panels, history}: AuditorPageData,
  {ability, lang, today, t}: PageViewerContext,
) {
  const path = auditorPath(row.id)
  const may = (action: Action<'Auditor'>) => can(ability, action, 'Auditor', row)
  const acknowledged = standing?.ethicsAcknowledgedOn ?? null
  return {
    ...pageHead(fullName(row), {label: t('audit.auditors.title'), href: auditorsPath}),
    lead: [formatPositionName(row), row.unitName].filter(Boolean).join(' · '),
    facts: [
      fact(
        t('audit.auditor.acknowledgedOn'),
        acknowledged ? formatDay(acknowledged, lang, 'long') : t('audit.auditor.notAcknowledged'),
      ),
      fact(
        t('audit.training.hoursThisYear', {year: fiscalYearOf(today)}),
        t('audit.training.hours', {hours: standing?.trainingHours ?? 0}),
      ),
    ],
    duties: [...records.duties].reverse().map((duty) => dutyRow(duty, path, may('record'), today, t)),
    trainings: records.trainings.map((training) => trainingRow(training, path, may('train'), t)),
    acknowledgements: records.acknowledgements.map((each) =>
      yearlyActRow(each, each.acknowledgedOn, `${path}/acknowledgement`, may('acknowledge')),
    ),
    newAcknowledgement: may('acknowledge') ? `${path}/acknowledgement` : null,
    kin: can(ability, 'read', 'AuditorKin', {officialId: row.id, unitId: row.unitId})
      ? auditorRelativesPath(row.id)
      : null,
    newDuty: may('record') ? `${path}/duties/new` : null,
    newTraining: may('train') ? `${path}/trainings/new` : null,
    acknowledge: may('acknowledge')
      ? confirmButton(
          {
            action: `${path}/acknowledgement`,
            label: t('audit.auditor.acknowledge'),
            what: t('audit.auditor.acknowledgeWhat'),
          },
          t,
        )
      : null,
    panels,
    ...toHistoryViewModel(history),
  }
}

function dutyRow(duty: AuditorDutyTable, path: string, may: boolean, today: Day, t: Translate) {
  const {id, kind, what, fromDay, toDay} = duty
  const isCurrent = isDutyActiveOn(duty, today)
  return {
    what,
    kind: t(`audit.duty.${kind}`),
    fromDay,
    toDay,
    state: isCurrent
      ? {label: t('audit.duty.held'), tone: kind === 'committee' ? 'info' : 'attention'}
      : {label: t(fromDay > today ? 'audit.duty.toCome' : 'audit.duty.over'), tone: 'neutral'},
    end: may && (toDay === null || toDay >= today) ? `${path}/duties/${id}/end` : null,
    mistake: may ? `${path}/duties/${id}/mistake` : null,
  }
}

function trainingRow(
  {id, topic, heldOn, fiscalYear, minutes}: AuditorTrainingTable,
  path: string,
  may: boolean,
  t: Translate,
) {
  return {
    topic,
    heldOn,
    fiscalYear,
    hours: minutesToHours(minutes),
    correction: may ? `${path}/trainings/${id}/edit` : null,
    removal: may
      ? confirmButton(
          {
            action: `${path}/trainings/${id}/removal`,
            label: t('audit.training.remove'),
            what: t('audit.training.removeWhat', {topic}),
            danger: true,
          },
          t,
        )
      : null,
  }
}
