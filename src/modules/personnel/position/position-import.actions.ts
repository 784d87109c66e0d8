// Reads a table of posts and applies it to the register.
import {type Caller, can, canSome, type Deps, isDuplicate, type Tx, transact} from '#core'
import {conflict, forbidden, readJson} from '#lib'
import {type Column, isNothing, type TableForm, type Vocabulary, vocabularyOf} from '#lib/tables'
import {exportedAs, type Intake, noteRow, type Taken} from '#services/imports'
import {isUnderWay, type JobRunner, jobProgress, planJob} from '#services/jobs'
import {addYears, type Day} from '#thai'
import {allUnits} from '../unit/unit.store.ts'
import {unitDirectory} from '../unit/unit-directory.ts'
import {mostRows} from '../workbook/listed.ts'
import {officeOfSender} from '../workbook/office.ts'
import {everydayHeadings as everyday} from '../workbook/officials-form.ts'
import {kindLabels, levelLabels, mayHaveLevel, titleAndLevel, typeLabels} from '../workbook/position-words.ts'
import type {Unit} from '../workbook/unit-lookup.ts'
import {unitsFor, unitVocabularies} from '../workbook/unit-words.ts'
import {addPositions} from './position.actions.ts'
import {positionRow} from './position.ts'
import {positionImports, postsByKey, usedNumbers} from './position-import.store.ts'
import {
  applyPositionsJob,
  type CheckedPosts,
  checkPositionRows,
  columns,
  type ImportContext,
  type ImportField,
  type PostField,
  positionImportPath,
  positionImportsPath,
  postKey,
  type ReadPost,
} from './position-import.ts'
import {readPositionLevel} from './position-level.ts'
import type {PositionImportTable} from './tables.ts'


type Split = NonNullable<Column<PostField>['split']>

const upTo = /[/,–-]|หรือ|ถึง/

function levelIn(text: string) {
  const read = readPositionLevel(text, null)
  return read.ok ? read.level : null
}

/** Splits a range of levels in one cell, such as `ปก./ชก.`, into its lowest and highest level. */
const splitRange: Split = (text, beside) => {
  const [levelLow = '', ...higher] = text.split(upTo).filter((each) => each.trim())
  if (higher.length === 0 || levelIn(text) || !isNothing(beside('levelHigh') ?? '')) return null
  return {levelLow, levelHigh: higher.at(-1) ?? ''}
}

/**
 * Splits the levels off a title such as `นักจัดการงานทั่วไปปฏิบัติการ/ชำนาญการ`. The title stays whole if the level
 * columns contradict it.
 */
const splitTitle: Split = (text, beside) => {
  const [first = '', ...higher] = text.replace(/\)\s*$/, '').split(upTo)
  const parts = titleAndLevel(first)
  if (!parts || !higher.every(levelIn) || !mayHaveLevel(beside('kind'))) return null
  const own = [beside('levelLow'), beside('levelHigh')].flatMap((each = '') => each.split(upTo)).filter(Boolean)
  if (own.length > 0 && !own.some((each) => levelIn(each) === levelIn(parts.level))) return null
  return {title: parts.title, levelLow: [parts.level, ...higher].join('/')}
}

const administered = (value: string, word: string, ...ends: string[]) => ({
  value,
  label: `ส่วน${word}`,
  also: ['', 'ส่วน', 'ราชการส่วน', 'ราชการบริหารส่วน']
    .flatMap((start) => ['', ...ends].map((end) => start + word + end))
    .concat(exportedAs(`position.administration.${value}`)),
})
const administrations = vocabularyOf('administration', [
  administered('provincial', 'ภูมิภาค'),
  administered('central', 'กลาง', 'ที่ตั้งอยู่ในจังหวัด', 'ในภูมิภาค'),
])
/**
 * Recognises the values of the administration column. The 'unknown' label that Mukda's own export writes is read as
 * empty.
 */
const administrationLabels: Vocabulary = {
  ...administrations,
  read: (text, within) =>
    exportedAs('position.administration.unknown').includes(text) ? '' : administrations.read(text, within),
}

const column = (field: ImportField, kind: Column['kind'], more: Partial<Column<PostField>>): Column<PostField> => ({
  field,
  heading: columns.headings[field],
  needed: columns.required.includes(field),
  fallback: field === 'since' ? [] : exportedAs(`position.field.${field}`),
  kind,
  ...more,
})

export function positionsForm(units: readonly Unit[], today: Day): TableForm<PostField> {
  const {unit, group} = unitVocabularies(units)
  const applies: Column<PostField>['applies'] = ({kind}) => mayHaveLevel(kind)
  const level = {within: 'positionType', applies} as const
  return {
    name: 'positions',
    mostRows,
    columns: [
      // The unit column comes first, so that an unrecognised subheading between rows is treated as an office name.
      column('unitId', unit, {also: everyday.unit, between: true}),
      {
        field: 'group',
        heading: 'กลุ่มงาน',
        also: everyday.group,
        kind: group,
        within: 'unitId',
        between: true,
        holds: (text) => /^(?:กลุ่ม|ฝ่าย)/.test(text),
      },
      column('kind', kindLabels, {also: everyday.personnelType, between: true}),
      column('number', 'code', {also: [...everyday.positionNumber, 'เลขที่'], key: true}),
      column('title', 'term', {also: ['ตำแหน่ง', ...everyday.positionTitle, 'สายงาน'], key: true, split: splitTitle}),
      column('positionType', typeLabels, {also: everyday.positionType, between: true, applies}),
      column('levelLow', levelLabels, {
        ...level,
        also: ['ระดับขั้นต่ำ', 'ตั้งแต่ระดับ', 'กรอบระดับ', 'กรอบระดับตำแหน่ง', 'ระดับ', ...everyday.positionLevel],
        holds: (text) => text.split(upTo).some(levelIn),
        split: splitRange,
      }),
      column('levelHigh', levelLabels, {...level, also: ['ระดับขั้นสูง', 'ถึงระดับ']}),
      column('ministry', 'term', {also: ['สังกัดกระทรวง', 'กระทรวงต้นสังกัด', 'ชื่อกระทรวง', 'ministry']}),
      column('department', 'term', {also: ['สังกัดกรม', 'กรมต้นสังกัด', 'ชื่อกรม', 'department']}),
      column('administration', administrationLabels, {also: ['ราชการบริหารส่วน', 'ส่วนกลาง/ภูมิภาค']}),
      column('registerKeeper', 'term', {also: ['หน่วยงานที่เก็บทะเบียนประวัติ']}),
      column('payer', 'term', {also: ['หน่วยเบิกจ่าย', 'หน่วยงานที่เบิกจ่าย', 'ผู้เบิกจ่าย']}),
      column('since', 'day', {
        also: ['วันที่มีผล', 'วันที่กำหนดตำแหน่ง', 'มีผลตั้งแต่วันที่', 'ตั้งแต่วันที่'],
        fits: (day) => day <= today && day >= addYears(today, -50),
      }),
    ],
  }
}

const isAsStored = (post: object, stored: Record<string, unknown> | undefined): boolean =>
  stored?.abolishedOn === null &&
  Object.entries(post).every(
    ([name, value]) => ['number', 'since', 'frozen'].includes(name) || value === null || value === stored[name],
  )

/**
 * Builds the upload handler that turns a workbook of positions into an import preview.
 * @throws Refusal `forbidden`
 */
export async function positionsIntake({db, clock}: Deps, {actor, ability}: Caller): Promise<Intake<PostField>> {
  if (!canSome(ability, 'edit', 'Position')) throw forbidden()
  const units = unitsFor(await allUnits(db), (unitId) => can(ability, 'edit', 'Position', {unitId}))
  const directory = await unitDirectory(db)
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
      const {accepted} = readJson<CheckedPosts>(row.content)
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

/** Adds positions in groups by start date, because each position's first dated state begins on that date. */
export async function addPosts(tx: Tx, posts: readonly Pick<ReadPost, 'post'>[]): Promise<void> {
  const byDay = Map.groupBy(posts, ({post}) => post.since)
  for (const [since, some] of byDay) {
    const rows = some.map(({post: {since: _, ...post}}) => positionRow(post, tx.now))
    await addPositions(tx, rows, since)
  }
}
