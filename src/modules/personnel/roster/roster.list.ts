// The staff list, which is the most visited page. Its usual page comes from the index of names.

import {canSome} from '#core'
import {
  applyFilterFormFields,
  defineList,
  isColumnFilterParameter,
  type ListQuery,
  type ListRequest,
  listFilteredColumnNames,
  type Report,
} from '#services/lists'
import {fiscalYearEnd, fiscalYearOf, fiscalYearStart} from '#thai'
import {withQuery} from '#web'
import {exportRosterJob} from '../abilities.ts'
import {contractsPath} from '../contract/contract.ts'
import {importsPath} from '../import/import.ts'
import {personnelCoverage} from '../list-columns.ts'
import {canListMovements, eligibilityPath, movementsPath} from '../movement/movement.ts'
import {officialFilterToParams, officialListPageSize, parseOfficialListFilter} from '../official/list/list.ts'
import {asOfDatesToQueryParams, buildAsOfBanner} from '../official/moment/moment.page.ts'
import {officialPath, officialsPath, personnelWorkbookPath} from '../official/official.ts'
import {
  allStatusesFilterValue,
  inServiceStatusFilterValue,
  officialStatuses,
  studyLeaveStatus,
} from '../official/official-status.ts'
import {probationsPath} from '../probation/probation.ts'
import {retirementsPath} from '../retirement/retirement-filter.ts'
import type {UnitDirectory} from '../unit/unit-directory.ts'
import {canReadRosterColumn, type FileColumnName} from './columns.ts'
import {noLevel} from './roster.columns.ts'
import {listFileFilterColumns, listRosterFilters, type RosterFilter, readRosterFilter} from './roster.filter.ts'
import {excludesRetirees, type StaffRow} from './roster.read.ts'
import {buildRosterSource, listRosterNotes, readIndexedStaffPage} from './roster.source.ts'
import {canListOfficials} from './roster.ts'

const shown = ['name', 'positionTitle', 'level', 'positionNumber', 'unit', 'kind']
const shownColumns = shown.map((name) => ({name}))
const leavingColumns = ['leftOn', 'leavingReason']
const exportedOnRequest = ['salary', 'nationalId']

const splitNames = (text = ''): string[] => (text ? text.split(',').map((name) => name.split(':')[0] ?? '') : [])

/**
 * Reads the filters. Without a status, the list has those in service. A question about leaving covers everybody, and
 * so does a search that finds nobody in service.
 */
async function resolveFilter(request: ListRequest, query: ListQuery) {
  const {ability, today} = request
  const filtered = listFilteredColumnNames(query)
  const arranged = [...filtered, ...splitNames(query.countBy), ...splitNames(query.sort?.replace(/^-/, ''))]
  const isAboutLeaving = arranged.some((name) => leavingColumns.includes(name))
  const isWidened = !query.status && (isAboutLeaving || filtered.includes('retiresOn'))
  // The default does not apply to those who see only their own file.
  const isDefault = !query.status && !isWidened && canListOfficials(ability)
  const read = readRosterFilter(isDefault ? {...query, status: inServiceStatusFilterValue} : query, ability, today)
  const {filter} = read
  if (isDefault && filter.indexed.text !== '') {
    const {rows} = await readIndexedStaffPage(request, filter, {}, officialListPageSize)
    if (rows.length === 0) filter.indexed = parseOfficialListFilter(query)
  }
  const chosen = splitNames(query.columns)
  const telling = [...listFileFilterColumns(filter), ...(isAboutLeaving ? leavingColumns : [])]
  const columns = new Set([...(chosen.length > 0 ? chosen : ['positionTitle', 'level', 'unit']), ...telling])
  return {
    ...read,
    named: [...arranged, ...chosen, ...splitNames(query.measure?.slice(4))],

    implied: {
      ...(isWidened && {status: allStatusesFilterValue}),
      ...(telling.length > 0 && !query.countBy && {columns: [...columns].join(',')}),
    },
  }
}

function describeList({t}: ListRequest, filter: RosterFilter, directory: UnitDirectory, count: number | null) {
  const {indexed, moment} = filter
  const {only, unit, text} = indexed
  const hasOneStatus = officialStatuses.some((status) => status === only.status)
  // The sentences below name no other filter, and would present these rows as the whole staff.
  if (hasOneStatus || only.positionType || only.positionLevel || listFileFilterColumns(filter).length > 0)
    return count === null ? null : t('list.selected', {count})
  const kind = only.personnelType ?? t('personnel.official.list.everybody')
  const who = only.status === inServiceStatusFilterValue ? t('personnel.official.list.inService', {who: kind}) : kind
  const where = unit === '' ? t('personnel.official.list.yourUnits') : (directory.get(unit)?.label ?? '')
  if (moment && count === null) return t('entry.moment.sentence', {who, where})
  if (text === '') return t('personnel.official.list.sentence', {who, where, count: count ?? 0})
  return count === null
    ? t('personnel.official.list.manyFound', {who, where, text, count: officialListPageSize})
    : t('personnel.official.list.found', {who, where, text, count})
}

/** The shortcuts to the most common questions. */
function listQuickFilters({ability, today, t}: ListRequest, offered: readonly {name: string}[]) {
  if (!canListOfficials(ability)) return []
  const first = fiscalYearOf(today)
  const last = first + 2
  const questions = [
    {column: 'agency', label: t('roster.question.headcount'), query: {countBy: 'agency,kind'}},
    {
      column: 'retiresOn',
      label: t('roster.question.retiring', {first, last}),
      query: {'from.lastDay': fiscalYearStart(first), 'to.lastDay': fiscalYearEnd(last), sort: 'retirementYear'},
    },
    {column: 'positionSince', label: t('roster.question.longestInPost'), query: {sort: 'positionSince'}},
    {column: 'status', label: t('roster.question.studying'), query: {status: studyLeaveStatus}},
  ]
  return questions
    .filter(({column}) => offered.some(({name}) => name === column))
    .map(({label, query}) => ({label, value: null, href: withQuery(officialsPath, query)}))
}

/** The links to the personnel workbook, which can be edited and imported again. It has the officials of the page. */
function listWorkbookLinks({t}: ListRequest, {indexed, moment, ...fileFilters}: RosterFilter, query: ListQuery) {
  const parameters = [
    ...officialFilterToParams(indexed),
    ...asOfDatesToQueryParams(moment),
    ...Object.entries(fileFilters),
    ...Object.entries(query).filter(([name]) => isColumnFilterParameter(name)),
  ]
  return ['xlsx', 'csv'].map((form) => ({
    label: t(`personnel.official.export.${form}`),
    href: withQuery(`${personnelWorkbookPath}/export.${form}`, parameters),
  }))
}

function buildPageParts(request: ListRequest, filter: RosterFilter, query: ListQuery, hasRows: boolean) {
  const {ability, t} = request
  const {indexed, moment} = filter
  const canCreate = moment === null && canSome(ability, 'create', 'Official')
  const imports = {label: t('import.nav'), href: importsPath}
  return {
    add: canCreate && {label: t('personnel.official.new.title'), href: `${officialsPath}/new`},
    links: [
      canListMovements(ability) && {label: t('movement.title'), href: movementsPath},
      canListMovements(ability) && {label: t('eligibility.title'), href: eligibilityPath},
      {label: t('personnel.retirement.many'), href: retirementsPath},
      {label: t('personnel.contract.many'), href: contractsPath},
      {label: t('personnel.probation.many'), href: probationsPath},
      canCreate && imports,
      ...(hasRows && canSome(ability, 'export', 'Official') ? listWorkbookLinks(request, filter, query) : []),
    ],
    empty: {
      why: t('personnel.official.list.noneYet'),
      todo: canCreate ? t('personnel.official.list.addFirst') : null,
      action: canCreate ? imports : null,
    },
    slots: {banner: moment && buildAsOfBanner(moment, withQuery(officialsPath, officialFilterToParams(indexed)), t)},
  }
}

const report = (title: string, query: Report['query'], keywords: string, ...columns: FileColumnName[]): Report => ({
  title,
  query,
  keywords: `${keywords} สถิติบุคลากร staff statistics`,
  allows: (ability) => columns.every((name) => canReadRosterColumn(ability, name)),
})

const trainedByAgency = {countBy: 'agency', measure: 'avg:trainedInYear'}
const trainingKeywords = 'ฝึกอบรม สัดส่วน ไม่ได้อบรม พัฒนาบุคลากร training coverage percent'

export const staffList = defineList<StaffRow>({
  path: officialsPath,
  title: 'personnel.official.list.title',
  allows: () => true,
  isGrouped: true,
  exports: {allows: (ability) => canSome(ability, 'export', 'Official'), job: exportRosterJob},
  view: 'personnel/official/index',
  area: 'people',
  offers: canListOfficials,
  coverage: {...personnelCoverage, wholeFor: [...personnelCoverage.wholeFor, 'chief-auditor', 'auditor']},
  reports: [
    report('roster.reports.headcount', {countBy: 'agency,kind'}, 'กำลังคน อัตรากำลัง ข้าราชการกี่คน headcount'),
    report(
      'roster.reports.headcountAtYearEnd',
      {asOf: 'lastFiscalYear', countBy: 'agency,kind'},
      'กำลังคน ณ วันที่ ย้อนหลัง headcount on a date',
    ),
    report('roster.reports.byLevel', {countBy: 'level'}, 'ชำนาญการ grade'),
    report('roster.reports.byAge', {countBy: 'age:band,sex'}, 'ชาย หญิง โครงสร้างอายุ gender', 'age', 'sex'),
    report('roster.reports.averageAge', {countBy: 'agency', measure: 'avg:age'}, 'อายุเฉลี่ย mean age', 'age'),
    report('roster.reports.byService', {countBy: 'service:band,kind'}, 'อายุงาน seniority tenure', 'service'),
    report('roster.reports.byEducation', {countBy: 'educationLevel,kind'}, 'วุฒิ ปริญญา degree', 'educationLevel'),
    report('roster.reports.salaries', {countBy: 'agency', measure: 'sum:salary'}, 'งบบุคลากร ค่าจ้าง payroll', 'salary'),
    report(
      'roster.reports.longestInLevel',
      {'not.level': noLevel, columns: 'positionTitle,level,agency', sort: 'levelSince'},
      'เลื่อนระดับ อาวุโส promotion',
      'levelSince',
    ),
    report(
      'roster.reports.longInPosition',
      {'from.yearsInPosition': '4', columns: 'positionTitle,level,agency,positionSince', sort: '-yearsInPosition'},
      'ตำแหน่งเดิมเกิน 4 ปี สี่ปี สับเปลี่ยน หมุนเวียน rotation four years',
      'yearsInPosition',
    ),
    report(
      'roster.reports.byYearsInPosition',
      {countBy: 'agency,yearsInPosition:band'},
      'ตำแหน่งเดิม สับเปลี่ยน หมุนเวียน rotation',
      'yearsInPosition',
    ),
    report('roster.reports.trainedThisYear', trainedByAgency, trainingKeywords, 'trainedInYear'),
    report(
      'roster.reports.trainedLastYear',
      {asOf: 'lastFiscalYear', ...trainedByAgency},
      trainingKeywords,
      'trainedInYear',
    ),
  ],
  async open(request) {
    const {today, purpose} = request
    const query = applyFilterFormFields(request.query, shownColumns)
    const {filter, problems, named, implied} = await resolveFilter(request, query)
    const isTable = splitNames(query.countBy).some(Boolean)
    const {source, directory, isIndexed} = await buildRosterSource(request, filter, isTable)
    const isPaged = !source.readAll || (isIndexed && purpose === 'page' && !excludesRetirees(filter, today))
    const dates = withQuery('', asOfDatesToQueryParams(filter.moment))
    const notes = await listRosterNotes(request, filter, isPaged ? named : [...named, 'name'])
    return {
      ...source,
      readPage: isPaged ? (position, limit) => readIndexedStaffPage(request, filter, position, limit) : undefined,
      problems,
      implied,
      shown,
      exported: source.columns.map(({name}) => name).filter((name) => !exportedOnRequest.includes(name)),
      href: ({id}) => officialPath(id) + dates,
      ticks: {kind: 'Official'},
      search: {hint: 'personnel.official.list.searchPlaceholder', isOwn: true},
      filters: () => listRosterFilters(request, directory, filter.indexed, query.status),
      notes,
      page: ({rows, total}) => ({
        ...buildPageParts(request, filter, query, rows.length > 0),
        lead: problems.length > 0 ? null : describeList(request, filter, directory, total),
        quickFilters: listQuickFilters(request, source.columns),
      }),
    }
  },
})
