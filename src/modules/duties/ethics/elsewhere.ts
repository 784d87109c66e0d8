// Ethics content on other pages: the panel of conduct breaches in a personnel file, and unanswered questions as tasks
// on the home page.
import {type Caller, can, canSome, type Deps, translator} from '#core'
import {idsOf} from '#lib'
import {signerNotes} from '#services/from-paper'
import type {Task} from '#services/tasks'
import type {PanelsFor} from '#web'
import {breaches, unanswered} from './ethics.store.ts'
import {breachesPath, breachPath, breachSubject, questionPath, questionSubject} from './ethics.ts'

export const breachPanel: PanelsFor = async ({db}, {ability, actor}, {id}, lang) => {
  if (!canSome(ability, 'read', breachSubject)) return []
  const rows = await breaches.all(db, ability).where('officialId', '=', id).orderBy('orderedOn', 'desc').execute()
  const t = translator(lang)
  const canEdit = canSome(ability, 'edit', breachSubject) && actor.officialId !== id
  if (rows.length === 0 && !canEdit) return []
  const noteOf = await signerNotes(db, idsOf(rows), t)
  const model = {
    add: canEdit ? `${breachesPath}/of/${id}` : null,
    breaches: rows.map((row) => ({
      ...{standard: row.standard, what: row.what, result: row.result, reason: row.reason},
      measure: t(row.retractedOn ? 'misconduct.retracted' : `misconduct.measure.${row.measure}`),
      ...{orderedOn: row.orderedOn, orderedBy: row.orderedBy, signerNote: noteOf(row.orderedBy, row.orderedOn)},
      edit: can(ability, 'edit', breachSubject, row) ? `${breachPath(row.id)}/edit` : null,
    })),
  }
  return [{view: 'duties/ethics/breaches', model}]
}

export async function adviceTasks({db}: Deps, {ability}: Caller): Promise<Task[]> {
  return (await unanswered(db, ability))
    .filter((row) => can(ability, 'answer', questionSubject, row))
    .map(({id, askedOn}) => ({
      label: {key: 'advice.task'},
      about: {key: 'ethics.nav'},
      href: `${questionPath(id)}/answer`,
      kind: 'request',
      cameOn: askedOn,
    }))
}
