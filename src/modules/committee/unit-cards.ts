import {buildOverdueCards, isSubunitWithinOffice, type UnitCardsLoader} from '#modules/personnel'
import {readListSelection} from '#services/lists'
import {resolutionTaskList} from './register/task.list.ts'

/** The card of the tasks from resolutions that an agency has not done in time. They are listed by whole agencies. */
export const loadUnitCards: UnitCardsLoader = async ({unit}, reader) => {
  if (isSubunitWithinOffice(unit)) return []
  const query = {'is.state': 'overdue', ...(unit.kind !== 'province' && {'is.agency': unit.id})}
  return buildOverdueCards(
    {id: 'late-tasks', title: reader.t('unitCard.lateTasks.title'), unit: reader.t('unitCard.lateTasks.unit')},
    await readListSelection(resolutionTaskList, reader, query),
  )
}
