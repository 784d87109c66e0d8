// The list of the agencies with their heads and acting heads of today.
import {can, canSome} from '#core'
import {defineList, notApplicable, translatedCodes} from '#services/lists'
import {agencyColumn} from '../list-columns.ts'
import {isSubunitWithinOffice, unitsPath} from '../unit/unit.ts'
import {listDirectoryTabs, loadDirectoryUnits} from './staff-directory.list.ts'
import {canReadStaffDirectory, unitHeadsPath} from './staff-directory.ts'
import {type ActingHead, loadActingHeads, loadUnitHeads, type UnitHead} from './unit-head.store.ts'

type Row = UnitHead & {id: string; acting: ActingHead | undefined}

const states = ['vacant', 'unrecorded', 'several', 'away', 'present']

export const unitHeadList = defineList<Row>({
  path: unitHeadsPath,
  title: 'staffDirectory.heads.title',
  allows: canReadStaffDirectory,
  isGrouped: true,
  exports: true,
  area: 'people',
  reports: [
    {
      title: 'staffDirectory.heads.report',
      query: {'not.state': 'present', sort: 'state'},
      keywords: 'หัวหน้าส่วนราชการ ไม่มีหัวหน้า ตำแหน่งว่าง รักษาราชการแทน รักษาการ acting head vacant',
    },
  ],
  async open({deps: {db}, caller, ability, today, t}) {
    const {directory, units} = await loadDirectoryUnits(db, caller)
    return {
      columns: [
        agencyColumn<Row>(directory, (row) => row.id, t),
        {
          name: 'state',
          label: t('staffDirectory.heads.field.state'),
          value: ({state, acting}) => (state === 'present' && acting ? 'away' : state),
          ...translatedCodes(states, 'staffDirectory.heads.state', t),
        },
        {
          name: 'head',
          label: t('staffDirectory.heads.field.head'),
          value: ({head}) => head?.name ?? notApplicable,
          sortOnly: true,
        },
        {
          name: 'post',
          label: t('personnel.official.position'),
          value: ({head}) => head?.post ?? null,
          under: 'head',
          sortOnly: true,
        },
        {
          name: 'acting',
          label: t('staffDirectory.heads.field.acting'),
          value: ({acting}) => acting?.name ?? notApplicable,
          remarks: ({acting}) => [acting?.until === null && t('mandate.noEnd')],
          sortOnly: true,
        },
        {name: 'until', label: t('mandate.toDay'), kind: 'day', value: ({acting}) => acting?.until ?? notApplicable},
      ],
      async readAll() {
        const heads = await loadUnitHeads(db, today)
        const actingHeads = await loadActingHeads(db, today)
        return units
          .filter((unit) => !isSubunitWithinOffice(unit))
          .flatMap(({id, provinceId}) => {
            const readsSecret = can(ability, 'read', 'Order', {unitId: provinceId, secret: 1, issued: 1})
            const head = heads.get(id)
            const acting = actingHeads.get(id)?.find(({isSecret}) => readsSecret || !isSecret)
            return head ? {...head, id, acting} : []
          })
      },
      href: ({id}) => `${unitsPath}/${id}`,
      ...(canSome(ability, 'read', 'Order') && {isSecretRow: ({acting}: Row) => acting?.isSecret ?? false}),
      notes: [t('staffDirectory.heads.note')],
      page: () => ({lead: t('staffDirectory.heads.lead', {day: today}), tabs: listDirectoryTabs(unitHeadsPath, t)}),
    }
  },
})
