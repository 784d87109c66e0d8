// Mukda generates the titles of standard agenda items in Thai. In the English example, the secretary replaces them with
// English titles.
import type {Deps, Reader, Tx} from '#core'
import {changeAgendaItem} from '#modules/committee/agenda/agenda-item.actions.ts'
import type {AgendaItemTable} from '#modules/committee/tables.ts'
import {runAsAccount} from '../acting.ts'
import {meetingsText as text} from './texts/index.ts'

async function chooseTitle(db: Reader, {title: proposed, sourceSubject, sourceId}: AgendaItemTable): Promise<string> {
  const id = sourceId ?? ''
  if (sourceSubject === 'Meeting') {
    const {number, year} = await db.selectFrom('meeting').selectAll().where('id', '=', id).executeTakeFirstOrThrow()
    return text.standardTitles.confirmation({proposed, about: `${number}/${year}`})
  }
  if (sourceSubject === 'AgendaItem') {
    const {title} = await db.selectFrom('agendaItem').select('title').where('id', '=', id).executeTakeFirstOrThrow()
    return text.standardTitles.resolution({proposed, about: title})
  }
  if (sourceSubject !== 'OversightLetter') return proposed
  const {name} = await db
    .selectFrom('oversightLetter')
    .innerJoin('oversightProject', 'oversightProject.id', 'oversightLetter.projectId')
    .select('oversightProject.name')
    .where('oversightLetter.id', '=', id)
    .executeTakeFirstOrThrow()
  return text.standardTitles.letter({proposed, about: name})
}

async function chooseBackground(db: Reader, {background, sourceSubject, sourceId}: AgendaItemTable) {
  if (!background) return background
  if (sourceSubject === 'OversightLetter') return text.standardBackgrounds.letter(background)
  if (sourceSubject !== 'AgendaItem') return background
  const resolution = await db
    .selectFrom('resolution')
    .select('text')
    .where('itemId', '=', sourceId ?? '')
    .executeTakeFirst()
  return resolution ? text.standardBackgrounds.resolution({proposed: background, about: resolution.text}) : background
}

/**
 * Replaces the titles and backgrounds of a meeting's standard items (confirmation of minutes and follow-ups) with the
 * texts in the example's language.
 */
export async function retitleStandardItems(tx: Tx, deps: Deps, meetingId: string): Promise<void> {
  const waiting = tx.db.selectFrom('agendaItem').selectAll().where('state', '=', 'waiting')
  for (const item of await waiting.where('meetingId', '=', meetingId).execute()) {
    const title = await chooseTitle(tx.db, item)
    if (title === item.title) continue
    const background = await chooseBackground(tx.db, item)
    const {proposal} = item
    const part = item.part === 2 ? '2' : '3'
    const input = {part, kind: null, title, background, proposal, secrecy: 'open', parties: null} as const
    await changeAgendaItem(tx, deps, item, {...input, version: item.version}, {})
  }
}

export async function retitleDraftAgendas(deps: Deps): Promise<void> {
  const drafts = await deps.db.selectFrom('meeting').select('id').where('state', '=', 'draft').execute()
  for (const {id} of drafts) await runAsAccount(deps, 'secretary', (tx) => retitleStandardItems(tx, deps, id))
}
