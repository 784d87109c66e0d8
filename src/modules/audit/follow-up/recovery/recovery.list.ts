import {canSome} from '#core'
import {unitColumn, unitDirectory} from '#modules/personnel'
import {defineList, notApplicable, translatedCodes} from '#services/lists'
import {createStartDateFinder} from '#services/settings'
import {listDestroyedDataNotes} from '../../disposal/gap.store.ts'
import {listOwnAuditUnits} from '../../own-unit.ts'
import {earliestAuditDatesSource} from '../../records-begin.store.ts'
import {boardFindingStates} from '../finding/board/board.ts'
import {findingPath} from '../finding/finding.ts'
import {findingsBoardCrumb} from '../finding/finding-forms.ts'
import {tortPath} from '../tort/tort.ts'
import {listRecoveries} from './recovery.store.ts'
import {type Recovery, recoveriesPath, recoveryKinds} from './recovery.ts'

const findingStates = ['draft', ...boardFindingStates, 'withdrawn']
const isUncounted = ({state}: Recovery) => state === 'draft' || state === 'withdrawn'

const inThreeYears = {'in.receivedOn': 'last3FiscalYears', measure: 'sum:amount'}
const keywords = 'เรียกคืน ส่งคืน ชดใช้ ใบเสร็จ repaid refund receipts'

export const recoveryList = defineList<Recovery>({
  path: recoveriesPath,
  title: 'recovery.many',
  allows: (ability) => canSome(ability, 'inspect', 'Finding') && canSome(ability, 'read', 'AuditUnit'),
  isGrouped: true,
  exports: true,
  area: 'audit',
  recordsBegin: createStartDateFinder(earliestAuditDatesSource),
  reports: [
    {title: 'recovery.reports.byQuarter', query: {...inThreeYears, countBy: 'receivedOn:quarter'}, keywords},
    {title: 'recovery.reports.byAgency', query: {...inThreeYears, countBy: 'agency,receivedOn'}, keywords},
  ],
  async open({deps: {db}, ability, t}) {
    const {rows, lacksTorts} = await listRecoveries(db, ability)
    const undated = rows.reduce((sum, row) => (row.receivedOn || isUncounted(row) ? sum : sum + row.amount), 0)
    const agency = {name: 'agency', label: t('followUp.column.agency'), unitOf: (row: Recovery) => row.agencyId}
    return {
      columns: [
        {
          name: 'title',
          label: t('finding.one'),
          value: (row) => row.title,
          remarks: (row) => [isUncounted(row) && t(`finding.state.${row.state}`)],
          sortOnly: true,
          width: 'wide',
        },
        unitColumn(await unitDirectory(db), t, {...agency, dayOf: (row) => row.receivedOn}),
        {
          name: 'receivedOn',
          label: t('recovery.receivedOn'),
          kind: 'day',
          value: (row) => row.receivedOn,
          unrecordedLabel: t('recovery.undated'),
        },
        {
          name: 'kind',
          label: t('recovery.kindLabel'),
          value: (row) => row.kind,
          ...translatedCodes(recoveryKinds, 'recovery.kind', t),
        },
        {
          name: 'reference',
          label: t('recovery.reference'),
          value: (row) => (row.kind === 'beforeIssue' ? notApplicable : row.reference),
          sortOnly: true,
          under: 'kind',
        },
        {
          name: 'amount',
          label: t('receipt.field.amount'),
          kind: 'money',
          value: (row) => row.amount,
          summed: true,
          compared: true,
        },
        {name: 'category', label: t('followUp.column.category'), value: (row) => row.category},
        {name: 'issuedOn', label: t('tort.list.issuedOn'), kind: 'day', value: (row) => row.issuedOn},
        {
          name: 'state',
          label: t('recovery.findingState'),
          value: (row) => row.state,
          ...translatedCodes(findingStates, 'finding.state', t),
        },
      ],
      shown: ['title', 'agency', 'receivedOn', 'kind', 'reference', 'amount'],
      readAll: () => rows,
      href: ({kind, findingId}) => (kind === 'tort' ? tortPath(findingId) : findingPath(findingId)),
      search: {},
      uncounted: {column: 'state', label: t('recovery.uncounted'), test: isUncounted},
      notes: [
        ...(undated === 0 ? [] : [t('recovery.undatedNote', {amount: undated})]),
        ...(lacksTorts ? [t('recovery.lacksTorts')] : []),
        ...(await listDestroyedDataNotes(db, await listOwnAuditUnits(db, ability, 'inspect', 'Finding'), t)),
      ],
      page: () => ({above: [findingsBoardCrumb(t)], lead: t('recovery.lead'), empty: {why: t('recovery.none')}}),
    }
  },
})
