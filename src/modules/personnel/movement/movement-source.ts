// What the lists of movements, promotions and secondments have in common.
import type {Translate} from '#core'
import type {ListColumn, ListRequest} from '#services/lists'
import {fullName} from '#thai'
import {resolveOfficialScope} from '../official/list/list.ts'
import {officialPath} from '../official/official.ts'
import {createFieldCheck} from '../roster/columns.ts'
import {unitDirectory} from '../unit/unit-directory.ts'
import type {Movement} from './movement.store.ts'

export const movedNameColumn = (t: Translate): ListColumn<Pick<Movement, 'name'>> => ({
  name: 'name',
  label: t('personnel.official.name'),
  value: ({name}) => `${name.firstName} ${name.surname}`,
  text: ({name}) => fullName(name),
  sortOnly: true,
})

/** `readable` has the units whose rows the reader may see. `href` links a row to its file, if the reader may open it. */
export async function loadMovementAccess({deps, ability, purpose}: ListRequest) {
  const directory = await unitDirectory(deps.db)
  const {units} = resolveOfficialScope(ability, purpose === 'export' ? 'export' : 'read')
  const may = createFieldCheck(ability)
  const readable = new Set(
    [...directory.keys()].filter((id) => (units?.includes(id) ?? true) && may({id: '', unitToday: id}, 'enteredOn')),
  )
  const href = ({official: {id, unitId}}: Pick<Movement, 'official'>) =>
    may({id, unitToday: unitId}, 'id') ? officialPath(id) : null
  return {directory, readable, href}
}
