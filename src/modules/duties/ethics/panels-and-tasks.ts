// Ethics content on other pages: the panel of conduct breaches in a personnel file, and unanswered questions as tasks
// on the home page.
import {type Caller, can, canSome, type Deps, translator} from '#core'
import {pluckIds} from '#lib'
import {loadSignerNotes} from '#services/signatures'
import type {Task} from '#services/tasks'
import type {PanelLoader} from '#web'
import {conductBreaches, listUnansweredEthicsQuestions} from './ethics.store.ts'
import {
  conductBreachesPath,
  conductBreachPath,
  conductBreachSubject,
  ethicsQuestionPath,
  ethicsQuestionSubject,
} from './ethics.ts'

export const conductBreachPanel: PanelLoader = async ({db}, {ability, actor}, {id}, lang) => {
  if (!canSome(ability, 'read', conductBreachSubject)) return []
  const rows = await conductBreaches
    .all(db, ability)
    .where('officialId', '=', id)
    .orderBy('orderedOn', 'desc')
    .execute()
  const t = translator(lang)
  const canEdit = canSome(ability, 'edit', conductBreachSubject) && actor.officialId !== id
  if (rows.length === 0 && !canEdit) return []
  const noteOf = await loadSignerNotes(db, pluckIds(rows), t)
  const model = {
    add: canEdit ? `${conductBreachesPath}/of/${id}` : null,
    breaches: rows.map((row) => ({
      ...{standard: row.standard, what: row.what, result: row.result, reason: row.reason},
      measure: t(row.retractedOn ? 'misconduct.retracted' : `misconduct.measure.${row.measure}`),
      ...{orderedOn: row.orderedOn, orderedBy: row.orderedBy, signerNote: noteOf(row.orderedBy, row.orderedOn)},
      edit: can(ability, 'edit', conductBreachSubject, row) ? `${conductBreachPath(row.id)}/edit` : null,
    })),
  }
  return [{view: 'duties/ethics/breaches', model}]
}

export async function ethicsAdviceTasks({db}: Deps, {ability}: Caller): Promise<Task[]> {
  return (await listUnansweredEthicsQuestions(db, ability))
    .filter((row) => can(ability, 'answer', ethicsQuestionSubject, row))
    .map(({id, askedOn}) => ({
      label: {key: 'advice.task'},
      about: {key: 'ethics.nav'},
      href: `${ethicsQuestionPath(id)}/answer`,
      kind: 'request',
      cameOn: askedOn,
    }))
}
