import {type Caller, can, canSome, type Deps, isDuplicate, type Tx, transact} from '#core'
import {conflict, forbidden} from '#lib'
import {type Intake, noteRow, type Taken} from '#services/imports'
import {isUnderWay, type JobRunner, jobProgress, planJob} from '#services/jobs'
import {allUnits} from '../unit/unit.store.ts'
import {directoryFor} from '../unit/unit-directory.ts'
import {officeOfSender} from '../workbook/office.ts'
import {unitsFor} from '../workbook/unit-words.ts'
import {addPositions} from './position.actions.ts'
import {positionRow} from './position.ts'
import {positionImports, postsByKey, usedNumbers} from './position-import.store.ts'
import {
  applyPositionsJob,
  type CheckedPosts,
  checkPositionRows,
  type ImportContext,
  type PostField,
  positionImportPath,
  positionImportsPath,
  postKey,
  type ReadPost,
} from './position-import.ts'
import {positionsForm} from './position-import-form.ts'
import type {PositionImportTable} from './tables.ts'

const isAsStored = (post: object, stored: Record<string, unknown> | undefined): boolean =>
  stored?.abolishedOn === null &&
  Object.entries(post).every(
    ([name, value]) => ['number', 'since', 'frozen'].includes(name) || value === null || value === stored[name],
  )

/** A table of posts becomes a preview for its sender. @throws Refusal forbidden */
export async function positionsIntake({db, clock}: Deps, {actor, ability}: Caller): Promise<Intake<PostField>> {
  if (!canSome(ability, 'edit', 'Position')) throw forbidden()
  const units = unitsFor(await allUnits(db), (unitId) => can(ability, 'edit', 'Position', {unitId}))
  const directory = await directoryFor(db, ability)
  return {
    office: await officeOfSender(db, actor),
    from: {label: 'positionImport.title', href: positionImportsPath},
    form: positionsForm(units, clock.today()),
    async take(tx, taken, table) {
      const numbers = table.rows.map(({values}) => values.number ?? '')
      const used = await postsByKey(tx.db, numbers)
      const context: ImportContext = {
        isKnown: (post) => isAsStored(post, used.get(postKey(post))),
        isUsed: (post) => used.has(postKey(post)),
        unitName: (id) => directory.get(id)?.label ?? '',
      }
      const {known, ...checked} = checkPositionRows(table, context, tx.today)
      for (const note of known) noteRow(table.reading, 'known', note)
      await savePreview(tx, taken, checked)
      return {location: positionImportPath(taken.id), flash: {key: 'positionImport.said.read'}}
    },
  }
}

export async function savePreview(
  tx: Tx,
  {id, name, again}: Pick<Taken, 'id' | 'name' | 'again'>,
  checked: CheckedPosts,
): Promise<void> {
  const read = {accepted: checked.accepted.length, refused: checked.refused.length, content: JSON.stringify(checked)}
  if (again) {
    const row = await previewedImport(tx, id)
    const job = row.jobId ? await jobProgress(tx.db, row.jobId) : null
    if (isUnderWay(job)) throw conflict('positionImport.problem.underWay')
    return positionImports.change(tx, row, {...read, jobId: null}, 'read-again')
  }
  const {accountId, name: accountName} = tx.actor
  const row = {...read, fileName: name.slice(0, 255), accountId, accountName, uploadedAt: tx.now}
  await positionImports.insert(tx, {...row, state: 'previewed'}, id)
  positionImports.tell(tx, {id}, 'uploaded', {after: positionImports.fieldsOf(row)})
}

/**
 * Plans the job to add the rows without problems.
 * @throws Refusal not-found; conflict when it was applied, has changed since `version`, or there are no such rows
 */
export async function planPositions(tx: Tx, id: string, version: number | null): Promise<string> {
  const row = await previewedImport(tx, id)
  if (version !== null && version !== row.version) throw conflict(row.jobId ? 'refusal.changed' : 'listed.readAgain')
  if (row.accepted === 0) throw conflict('positionImport.problem.nothing')
  const jobId = await planJob(tx.db, {
    kind: applyPositionsJob,
    payload: {importId: id},
    accountId: tx.actor.accountId,
    slot: `${applyPositionsJob} ${id}`,
  })
  await positionImports.change(tx, row, {jobId}, 'application-requested')
  return positionImportPath(id)
}

async function previewedImport(tx: Tx, id: string): Promise<PositionImportTable> {
  const row = await positionImports.lockForUpdate(tx, id, 'read', null)
  if (row.state !== 'previewed') throw conflict('positionImport.problem.applied')
  return row
}

const atOnce = 250

/**
 * Adds all rows without problems or none, and only once.
 * @throws Refusal conflict when a unit or number is no longer as the preview saw it
 */
export const applyPositions: JobRunner = async (deps, run) => {
  try {
    return await transact(deps, run.caller, async (tx) => {
      const row = await previewedImport(tx, String(run.payload.importId))
      const {accepted} = JSON.parse(row.content) as CheckedPosts
      const open = new Set((await allUnits(tx.db)).filter(({closedOn}) => closedOn === null).map(({id}) => id))
      const numbers = accepted.map(({post}) => post.number)
      const used = await usedNumbers(tx.db, numbers)
      const mayAdd = ({post, post: {unitId}}: ReadPost) =>
        !used.has(postKey(post)) && open.has(unitId) && can(tx.ability, 'edit', 'Position', {unitId})
      if (!accepted.every(mayAdd)) throw conflict('positionImport.problem.changed')
      for (let done = 0; done < accepted.length; done += atOnce) {
        await addPosts(tx, accepted.slice(done, done + atOnce))
        run.progress((done + atOnce) / accepted.length)
      }
      const applied = {state: 'applied', appliedAt: tx.now} as const
      await positionImports.change(tx, row, applied, 'applied', {after: {accepted: row.accepted}})
      const result = {
        location: positionImportPath(row.id),
        said: {key: 'positionImport.said.applied', values: {count: row.accepted}},
      }
      await run.conclude(tx, result)
      return result
    })
  } catch (error) {
    if (isDuplicate(error)) throw conflict('positionImport.problem.changed')
    throw error
  }
}

/** Adds posts by their first day, because the first state of a post begins on that day. */
export async function addPosts(tx: Tx, posts: readonly Pick<ReadPost, 'post'>[]): Promise<void> {
  const byDay = Map.groupBy(posts, ({post}) => post.since)
  for (const [since, some] of byDay) {
    const rows = some.map(({post: {since: _, ...post}}) => positionRow(post, tx.now))
    await addPositions(tx, rows, since)
  }
}
