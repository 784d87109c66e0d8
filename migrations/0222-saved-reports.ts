import {type AnyDatabase, addColumn, name, word} from './columns.ts'

/** The filters of the former form of staff lists, and the parameters that say the same in the address of a list. */
const renamed: Record<string, string> = {
  agency: 'is.agency',
  level: 'is.level',
  sex: 'is.sex',
  educationLevel: 'is.educationLevel',
  ageFrom: 'from.age',
  ageTo: 'to.age',
  serviceFrom: 'from.service',
  serviceTo: 'to.service',
  retiresOnFrom: 'from.lastDay',
  retiresOnTo: 'to.lastDay',
}

/** `within` held the staff list's own parameters, of which the form's filters took precedence. */
function convertQuery(stored: string): string {
  const form = new URLSearchParams(stored)
  const query = new URLSearchParams(form.get('within') ?? '')
  form.delete('within')
  for (const [field, value] of form) {
    const parameter = renamed[field] ?? field
    if (value !== '') query.set(parameter, parameter.startsWith('is.') && value === 'unrecorded' ? '(none)' : value)
  }
  return String(query)
}

/** Lets people save a view of any list, and share it with a role. Until now, only staff lists could be saved. */
export async function up(db: AnyDatabase) {
  await addColumn(db, 'saved_list', 'path', name({emptyByDefault: true}))
  await addColumn(db, 'saved_list', 'shared_with', word({nullable: true}))
  for (const {id, query} of await db.selectFrom('saved_list').select(['id', 'query']).execute())
    await db
      .updateTable('saved_list')
      .set({path: '/personnel/officials', query: convertQuery(query)})
      .where('id', '=', id)
      .execute()
}
