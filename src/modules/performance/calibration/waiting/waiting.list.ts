// The appraisals that are not finished, each with the step and the person that it waits for.
import {can} from '#core'
import {pluckIds} from '#lib'
import {agencyColumn, personnelCoverage, type UnitDirectory, unitDirectory} from '#modules/personnel'
import {officialsWithAccount} from '#services/accounts'
import {
  defineList,
  isColumnFilterParameter,
  type ListColumn,
  type ListRequest,
  notApplicable,
  translatedCodes,
} from '#services/lists'
import {daysBetween} from '#thai'
import {withQuery} from '#web'
import {appraisalFormPath, appraisalSubject} from '../../appraisal/appraisal.ts'
import {personColumn, readInIdOrder} from '../../list-parts.ts'
import {appraisalsCrumb, formatAppraisalRoundName} from '../../round/round.ts'
import {
  appraisalProgressPath,
  bulkPaperSignaturesPath,
  exportPendingAppraisalsJob,
  findOfficeLabel,
  listOfficeUnitIds,
  pendingAppraisalsPath,
} from '../calibration.ts'
import type {CalibrationRound} from '../calibration-rounds.store.ts'
import {buildRoundFilters} from '../round-filters.ts'
import {buildNoRoundState, canSeeAppraisalProgress, selectCalibrationRound} from '../round-selection.ts'
import {buildRoundExportEvent} from '../round-sheet.ts'
import {findReadableAppraisalIds} from '../scores/index.ts'
import {
  type AppraisalStep,
  appraisalSteps,
  getAppraisalStepDueDate,
  isAppraisalStepOverdue,
  paperSignaturePermissions,
} from '../step.ts'
import {listPendingAppraisals, type PendingAppraisalRow} from './waiting.store.ts'
import {formatNextActorName, getNextActorOfficialId} from './waiting.ts'

/** `lacksAccount` is true if the official who must act cannot see the task in Mukda, and must be told another way. */
type Row = PendingAppraisalRow & {isReadable?: boolean; lacksAccount?: boolean}

function buildColumns(directory: UnitDirectory, {today, t}: ListRequest): ListColumn<Row>[] {
  const dueDateOf = (row: Row) => getAppraisalStepDueDate(row.step, row)
  return [
    personColumn(t('calibration.column.name')),
    {
      name: 'position',
      label: t('calibration.column.position'),
      value: (row) => row.positionTitle,
      sortOnly: true,
      under: 'name',
    },
    {
      name: 'unit',
      label: t('calibration.column.unit'),
      value: (row) => findOfficeLabel(directory, row.unitId),
      sortOnly: true,
      width: 'wide',
      isSelfExplanatory: true,
    },
    {
      name: 'waitsFor',
      label: t('calibration.column.waitsFor'),
      value: (row) => formatNextActorName(row.step, row, t),
      unrecordedLabel: t('calibration.spread.nobody'),
      remarks: (row) => [row.lacksAccount && t('calibration.waiting.noAccount')],
    },
    {name: 'dueOn', label: t('calibration.column.dueOn'), kind: 'day', value: dueDateOf},
    {
      name: 'step',
      label: t('calibration.waiting.step'),
      value: (row) => row.step,
      ...translatedCodes(appraisalSteps, 'calibration.progress.step', t),
      tone: (row) => (dueDateOf(row) < today ? 'attention' : null),
    },
    {
      name: 'round',
      label: t('appraisalRound.one'),
      value: (row) => formatAppraisalRoundName(row, {t}),
      under: 'step',
    },
    {
      name: 'daysOverdue',
      label: t('calibration.waiting.daysOverdue'),
      kind: 'number',
      value: (row) => (dueDateOf(row) < today ? daysBetween(dueDateOf(row), today) : notApplicable),
      notApplicableLabel: t('calibration.waiting.notOverdue'),
      sortOnly: true,
      averagedOnly: true,
      bands: [8, 31, 91],
    },
    agencyColumn<Row>(directory, (row) => row.unitId, t),
  ]
}

type Scope = {round: CalibrationRound | null; step: AppraisalStep | null; unit: string | null}

/**
 * Builds the link to the form that records paper signatures. That form ignores sorting and column filters, so the link
 * is left out while the list has any.
 */
function buildSignatureLink({round, step, unit}: Scope, rows: readonly Row[], {ability, query, t}: ListRequest) {
  if (!round || (step !== 'review' && step !== 'acknowledge')) return null
  if (query.sort || Object.keys(query).some(isColumnFilterParameter)) return null
  if (!rows.some((row) => can(ability, paperSignaturePermissions[step], appraisalSubject, row))) return null
  return {
    label: t(`calibration.signed.${step}.title`),
    href: withQuery(bulkPaperSignaturesPath, {round: round.id, step, unit, after: query.after}),
  }
}

const describeDeadline = ({round, step}: Scope, {today, t}: ListRequest) =>
  round &&
  step &&
  t(isAppraisalStepOverdue(step, round, today) ? 'calibration.waiting.late' : 'calibration.waiting.lead', {
    round: formatAppraisalRoundName(round, {t}),
    day: getAppraisalStepDueDate(step, round),
  })

export const pendingAppraisalList = defineList<Row>({
  path: pendingAppraisalsPath,
  title: 'calibration.waiting.title',
  allows: canSeeAppraisalProgress,
  isGrouped: true,
  exports: {job: exportPendingAppraisalsJob},
  area: 'performance',
  coverage: personnelCoverage,
  reports: [
    {
      title: 'calibration.reports.unfinished',
      query: {countBy: 'agency,step'},
      keywords: 'ประเมินไม่เสร็จ ค้าง ยังไม่ประเมิน pending',
    },
  ],
  async open(request) {
    const {deps, ability, query, purpose, t} = request
    const {db} = deps
    const selection = await selectCalibrationRound(deps, request, query, 'progress')
    const round = query.round ? selection.round : null
    const step = query.step ? selection.asked.step : null
    const {unit} = selection.asked
    const scope = {round, step, unit}
    const directory = await unitDirectory(db)
    const filter = {roundId: round?.id ?? null, step, units: unit === null ? null : listOfficeUnitIds(directory, unit)}
    const actorOf = (row: Row) => getNextActorOfficialId(row.step, row)
    return {
      ...(step && {title: t(`calibration.progress.step.${step}`)}),
      columns: buildColumns(directory, request),
      shown: ['name', 'position', 'unit', 'waitsFor', ...(round && step ? [] : ['dueOn', 'step', 'round'])],
      ...readInIdOrder((after, limit) => listPendingAppraisals(db, ability, {...filter, after, limit})),
      async withDetails(rows) {
        if (purpose !== 'page') return rows
        const readable = await findReadableAppraisalIds(db, ability, pluckIds(rows))
        const withAccount = new Set<string | null>(
          await officialsWithAccount(
            db,
            rows.flatMap((row) => actorOf(row) ?? []),
          ),
        )
        return rows.map((row) => ({
          ...row,
          isReadable: readable.has(row.id),
          lacksAccount: actorOf(row) !== null && !withAccount.has(actorOf(row)),
        }))
      },
      href: ({id, isReadable}) => (isReadable ? appraisalFormPath(id) : null),
      filters: () => buildRoundFilters(selection, directory, 'calibration.waiting.allRounds', t),
      page: ({rows}) => ({
        above: [
          appraisalsCrumb(t),
          {label: t('calibration.progress.title'), href: withQuery(appraisalProgressPath, {round: round?.id})},
        ],
        lead: describeDeadline(scope, request),
        add: buildSignatureLink(scope, rows, request),
        tabs: [null, ...appraisalSteps].map((each) => ({
          label: t(each ? `calibration.progress.column.${each}` : 'calibration.waiting.allSteps'),
          href: withQuery(pendingAppraisalsPath, {round: round?.id, step: each, unit}),
          current: each === step,
        })),
        empty: selection.round ? {why: t('calibration.waiting.none')} : buildNoRoundState(t),
      }),
      ...(purpose === 'export' && {
        exportEventOf: await buildRoundExportEvent(db, round, {list: 'waiting', ...(step && {step})}),
      }),
    }
  },
})
