// The columns by which the list of contracts can be sorted and counted.
import type {Ability, Reader, Translate} from '#core'
import type {FormerListSource} from '#services/lists'
import {agencyColumn, nameColumn} from '../list-columns.ts'
import type {UnitDirectory} from '../unit/unit-directory.ts'
import {type ContractQuery, type ContractRow, listContractRows, placeholderContractEndDate} from './contract.store.ts'
import type {ContractTab} from './contract.ts'

export const contractsSource = (
  db: Reader,
  ability: Ability,
  {question, tab, directory}: {question: ContractQuery; tab: ContractTab; directory: UnitDirectory},
  t: Translate,
): FormerListSource<ContractRow> => ({
  columns: [
    nameColumn<ContractRow>(t),
    {name: 'positionTitle', label: t('personnel.official.position'), value: (row) => row.positionTitle},
    agencyColumn<ContractRow>(directory, (row) => row.unitId, t),
    {
      name: 'endsOn',
      label: t('personnel.contract.head.to'),
      kind: 'day',
      value: ({endsOn}) => (endsOn === placeholderContractEndDate ? null : endsOn),
    },
  ],
  readAll: () => listContractRows(db, ability, question, {tab, after: null, limit: Number.MAX_SAFE_INTEGER}),
})
