// The salary increases in force, with a row for each official and round.

import {canSome} from '#core'
import {appraisedStaffKinds, getAppraisalScheme} from '#modules/performance'
import {agencyColumn, nameColumn, personnelCoverage, type UnitDirectory, unitDirectory} from '#modules/personnel'
import {defineList, type ListColumn, type ListRequest, pageByOffset, translatedCodes} from '#services/lists'
import {type Day, formatDay, isDay} from '#thai'
import {choiceFilter, readFilters} from '#web/fields'
import {roundsCrumb, salaryLinePath, salaryLinesPath} from '../round/round.ts'
import {eligibilityVerdicts} from '../tables.ts'
import {listOrderedLines, listOrderedRoundDates, type OrderedLine} from './list.store.ts'

function buildColumns(
  directory: UnitDirectory,
  grades: string[],
  days: Day[],
  {lang, t}: ListRequest,
): ListColumn<OrderedLine>[] {
  const money = (name: 'salary' | 'raised' | 'specialPay'): ListColumn<OrderedLine> => ({
    name,
    label: t(`salaryLine.field.${name}`),
    kind: 'money',
    value: (row) => row[name],
  })
  return [
    {...nameColumn<OrderedLine>(t), width: 'wide'},
    agencyColumn<OrderedLine>(
      directory,
      (row) => row.unitId,
      t,
      (row) => row.effectiveOn,
    ),
    {name: 'effectiveOn', label: t('salaryRound.field.effectiveOn'), kind: 'day', value: (row) => row.effectiveOn},
    {
      name: 'round',
      label: t('salaryRound.field.round'),
      value: (row) => row.effectiveOn,
      valueLabel: (day) => (isDay(day) ? formatDay(day, lang, 'short') : day),
      order: days.toSorted(),
    },
    {name: 'staffKind', label: t('salaryRound.field.staffKind'), value: (row) => row.staffKind},
    {name: 'pool', label: t('salaryLine.field.poolId'), value: (row) => row.pool},
    {
      name: 'verdict',
      label: t('salaryLine.field.verdict'),
      value: (row) => row.verdict,
      ...translatedCodes(eligibilityVerdicts, 'salaryLine.verdict', t),
    },
    {name: 'grade', label: t('salaryLine.field.grade'), value: (row) => row.grade, order: grades},
    money('salary'),
    {
      name: 'percent',
      label: t('salaryLine.field.percent'),
      kind: 'number',
      value: ({percent}) => percent && percent / 100,
      sortOnly: true,
      averagedOnly: true,
      bands: [1, 2, 3, 4, 5],
    },
    {...money('raised'), summed: true},
    {...money('specialPay'), summed: true},
    {
      name: 'cost',
      label: t('salaryLine.list.cost'),
      kind: 'money',
      value: ({raised, specialPay}) => (raised === null ? null : raised + (specialPay ?? 0)),
    },
    {
      name: 'retires',
      label: t('salaryLine.field.retires'),
      value: (row) => t(row.retires ? 'layout.yes' : 'layout.no'),
    },
  ]
}

const roundKeywords = 'ขึ้นเงินเดือน เปรียบเทียบรอบ เมษายน ตุลาคม เปอร์เซ็นต์ raise compare April October'

export const salaryIncreaseList = defineList<OrderedLine>({
  path: salaryLinesPath,
  title: 'salaryLine.list.title',
  allows: (ability) => canSome(ability, 'inspect', 'SalaryLine'),
  isGrouped: true,
  exports: {allows: (ability) => canSome(ability, 'edit', 'SalaryRound')},
  area: 'people',
  coverage: personnelCoverage,
  liftedDefaults: {round: 'dates'},
  reports: [
    {
      title: 'salaryLine.reports.cost',
      query: {countBy: 'agency', measure: 'sum:cost'},
      keywords: 'ขึ้นเงินเดือน เลื่อนขั้น วงเงิน งบประมาณ raise pay budget',
    },
    {
      title: 'salaryLine.reports.percentByRound',
      query: {round: 'all', countBy: 'round,staffKind', measure: 'avg:percent'},
      keywords: roundKeywords,
    },
    {
      title: 'salaryLine.reports.costByRound',
      query: {round: 'all', countBy: 'round,staffKind', measure: 'sum:cost'},
      keywords: roundKeywords,
    },
  ],
  async open(request) {
    const {
      deps: {db},
      ability,
      query,
      lang,
      today,
      t,
    } = request
    const grades = appraisedStaffKinds.flatMap((kind) => getAppraisalScheme(kind, today).bands.map(({grade}) => grade))
    const days = await listOrderedRoundDates(db, ability)
    const {round = days[0] ?? 'all'} = readFilters(query, {round: choiceFilter([...days, 'all'])})
    const day = round === 'all' ? null : round
    const read = (offset: number, limit: number) => listOrderedLines(db, ability, day, offset, limit)
    const options = days.map((value) => ({value, label: formatDay(value, lang, 'short')}))
    return {
      ...(day && {title: t('salaryLine.list.titleOn', {day})}),
      columns: buildColumns(await unitDirectory(db, day ?? undefined), grades, days, request),
      shown: ['name', 'agency', 'effectiveOn', 'grade', 'percent', 'raised', 'specialPay'],
      ...pageByOffset(read),
      href: ({id}) => salaryLinePath(id),
      ticks: {kind: 'Official', idOf: ({officialId}) => officialId},
      filters: () => [
        {
          name: 'round',
          label: 'salaryRound.field.round',
          options: [...options, {value: 'all', label: t('list.all')}],
          blank: 'salaryLine.list.latest',
        },
      ],
      notes: [...(day ? [t('salaryLine.list.titleOn', {day})] : []), t('salaryLine.list.note')],
      page: () => ({above: [roundsCrumb(t)], empty: {why: t('salaryLine.list.none')}}),
    }
  },
})
