import {CamelCasePlugin} from 'kysely'
import type {AnyDatabase} from './columns.ts'

/** Recovers overwritten recommendations, the authors of quality reports and their declarations of independence. */
export async function up(database: AnyDatabase) {
  const db = database.withoutPlugins().withPlugin(new CamelCasePlugin())
  await recoverRecommendations(db)
  await recoverAuthors(db)
  await assignDeclarations(db)
}

type Action = {
  id: string
  assessmentId: string
  practice: string
  gap: string
  remedy: string
  recommendation: string | null
  state: string
  doneOn: string | null
  carriedFromId: string | null
}

async function updateAction(db: AnyDatabase, row: Action, changes: Partial<Action> & {sameAsId?: string}) {
  await db.updateTable('improvementAction').set(changes).where('id', '=', row.id).execute()
  Object.assign(row, changes)
}

/**
 * Each conclusion used to copy the open improvements into its own plan, and replaced the text of those under whose
 * practice it had a finding. A plain copy returns to its source assessment. A replaced improvement is reopened.
 */
async function recoverRecommendations(db: AnyDatabase) {
  const rows = (await db.selectFrom('improvementAction').selectAll().execute()) as Action[]
  const scores = await db.selectFrom('practiceScore').selectAll().where('remedy', 'is not', null).execute()
  async function recover(row: Action): Promise<void> {
    if (row.recommendation !== null) return
    const score = scores.find((each) => each.assessmentId === row.assessmentId && each.practice === row.practice)
    const matchesScore = score?.gap === row.gap
    const recommendation: string = matchesScore ? score?.remedy : row.remedy
    const earlier = rows.find(({id}) => id === row.carriedFromId)
    if (!earlier) return updateAction(db, row, {recommendation})
    await recover(earlier)
    const isOwnFinding = matchesScore || (score && row.gap !== earlier.gap)
    if (!isOwnFinding || earlier.assessmentId === row.assessmentId) {
      if (!earlier.doneOn) await clearInheritedDate(db, row)
      return updateAction(db, row, {assessmentId: earlier.assessmentId, recommendation: earlier.recommendation})
    }
    await separate(db, earlier, row, recommendation)
  }
  for (const row of rows) await recover(row)
}

/** Removes a date of completion that nobody reported for this improvement. A closure stays, because a person stated it. */
async function clearInheritedDate(db: AnyDatabase, row: Action) {
  const reports = await db
    .selectFrom('improvementFollowUp')
    .select('id')
    .where('actionId', '=', row.id)
    .where('kind', '=', 'done')
    .execute()
  if (reports.length === 0 && row.state !== 'closed')
    await updateAction(db, row, {doneOn: null, state: row.state === 'done' ? 'open' : row.state})
}

/** A recommendation that was repeated word for word stays linked to its repetition, and a person can undo the link. */
async function separate(db: AnyDatabase, earlier: Action, row: Action, recommendation: string) {
  await clearInheritedDate(db, row)
  if (earlier.gap === row.gap && earlier.recommendation === recommendation) {
    await updateAction(db, earlier, {sameAsId: row.id})
    return updateAction(db, row, {recommendation})
  }
  await updateAction(db, earlier, {state: earlier.doneOn ? 'done' : 'open'})
  await db.deleteFrom('improvementFollowUp').where('actionId', '=', earlier.id).where('kind', '=', 'carried').execute()
  await updateAction(db, row, {recommendation, carriedFromId: null})
}

/** An assessor stays an author if the trail shows that he concluded, or that nobody left before the conclusion. */
async function recoverAuthors(db: AnyDatabase) {
  const concluded = 'quality.assessment.concluded'
  for (const part of await db.selectFrom('assessmentAssessor').selectAll().where('endedOn', 'is not', null).execute()) {
    const events = await db
      .selectFrom('event')
      .select(['type', 'accountId'])
      .where('subject', '=', 'QualityAssessment')
      .where('subjectId', '=', part.assessmentId)
      .where('type', 'in', [concluded, 'quality.assessment.assessor-ended'])
      .orderBy('id')
      .execute()
    const hasConcluded = events.some(
      ({type, accountId}) => type === concluded && accountId && accountId === part.accountId,
    )
    if (hasConcluded || events[0]?.type === concluded)
      await db.updateTable('assessmentAssessor').set({staysAuthor: 1}).where('id', '=', part.id).execute()
  }
}

/** The register had one date for each assessor. Dates that it no longer has are read from the trail. */
async function assignDeclarations(db: AnyDatabase) {
  for (const part of await db.selectFrom('assessmentAssessor').selectAll().where('declaredOn', 'is', null).execute()) {
    const assessor = await db
      .selectFrom('assessor')
      .select('declaredOn')
      .where('id', '=', part.assessorId)
      .executeTakeFirst()
    if (!assessor?.declaredOn) continue
    const events = await db
      .selectFrom('event')
      .innerJoin('eventPayload', 'eventPayload.eventId', 'event.id')
      .select('body')
      .where('subject', '=', 'Assessor')
      .where('subjectId', '=', part.assessorId)
      .orderBy('event.id', 'desc')
      .execute()
    const logged = events.flatMap(({body}) => String(body).match(/(?<="declaredOn":")[\d-]{10}/g) ?? [])
    const yearBefore = `${Number(part.fromDay.slice(0, 4)) - 1}${part.fromDay.slice(4)}`
    const dates = [assessor.declaredOn, ...(assessor.declaredOn > part.toDay ? logged : [])]
    const declaredOn = dates.find((date) => date >= yearBefore && date <= part.toDay)
    if (declaredOn) await db.updateTable('assessmentAssessor').set({declaredOn}).where('id', '=', part.id).execute()
  }
}
