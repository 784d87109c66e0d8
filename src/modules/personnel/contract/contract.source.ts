// The columns by which the list of contracts can be sorted and counted.
import type {Ability, Reader, Translate} from '#core'
import type {ListSource} from '#services/lists'
import {agencyColumn, nameColumn} from '../list-columns.ts'
import type {Directory} from '../unit/unit-directory.ts'
import {type ContractQuestion, type ContractRow, contractRows, noEnd} from './contract.store.ts'
import type {ContractTab} from './contract.ts'

export const contractsSource = (
  db: Reader,
  ability: Ability,
  {question, tab, directory}: {question: ContractQuestion; tab: ContractTab; directory: Directory},
  t: Translate,
): ListSource<ContractRow> => ({
  columns: [
    nameColumn<ContractRow>(t),
    {name: 'positionTitle', label: t('personnel.official.position'), value: (row) => row.positionTitle},
    agencyColumn<ContractRow>(directory, (row) => row.unitId, t),
    {
      name: 'endsOn',
      label: t('personnel.contract.head.to'),
      kind: 'day',
      value: ({endsOn}) => (endsOn === noEnd ? null : endsOn),
    },
  ],
  readAll: () => contractRows(db, ability, question, {tab, after: null, limit: Number.MAX_SAFE_INTEGER}),
})
