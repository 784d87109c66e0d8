// Imports a spreadsheet of positions into the position register.
import {type Caller, can, canSome, type Deps, isDuplicateKeyError, type Tx, transact} from '#core'
import {conflict, forbidden, readJson} from '#lib'
import {
  buildAllowedValuesMatcher,
  type Column,
  type ColumnAllowedValues,
  type ImportTableDefinition,
  isBlankOrDash,
} from '#lib/tables'
import {addRowNote, type ImportHandler, listExportedHeadings, type UploadReference} from '#services/imports'
import {isJobActive, type JobRunner, loadJobProgress, scheduleJob} from '#services/jobs'
import {addYears, type Day} from '#thai'
import {allUnits} from '../unit/unit.store.ts'
import {unitDirectory} from '../unit/unit-directory.ts'
import {loadImportUnits} from '../workbook/import-units.store.ts'
import {maxListImportRows} from '../workbook/list-import.ts'
import {findUploaderOffice} from '../workbook/office.ts'
import {alternativePersonnelHeadings} from '../workbook/officials-form.ts'
import {
  canStaffCategoryHaveLevel,
  positionLevelVocabulary,
  positionTypeAllowedValues,
  splitTitleAndLevel,
  staffCategoryAllowedValues,
} from '../workbook/position-vocabulary.ts'
import type {ImportUnit} from '../workbook/unit-lookup.ts'
import {buildUnitColumnAllowedValues} from '../workbook/unit-vocabulary.ts'
import {addPositions} from './position.actions.ts'
import {buildNewPositionRow} from './position.ts'
import {loadPositionsByKey, loadUsedPositionKeys, positionImports} from './position-import.store.ts'
import {
  type AcceptedPositionRow,
  applyPositionImportJobName,
  checkPositionRows,
  type ParsedPositionField,
  type PositionImportContext,
  type PositionImportField,
  type PositionImportPreview,
  positionIdentityKey,
  positionImportColumns,
  positionImportPath,
  positionImportsPath,
} from './position-import.ts'
import {readPositionLevel} from './position-level.ts'
import type {PositionImportTable} from './tables.ts'

type Split = NonNullable<Column<ParsedPositionField>['split']>

const rangeSeparator = /[/,–-]|หรือ|ถึง/

function parseLevel(text: string) {
  const read = readPositionLevel(text, null)
  return read.ok ? read.level : null
}

/** Splits a range of levels in one cell, such as `ปก./ชก.`, into its lowest and highest level. */
const splitRange: Split = (text, beside) => {
  const [levelLow = '', ...higher] = text.split(rangeSeparator).filter((each) => each.trim())
  if (higher.length === 0 || parseLevel(text) || !isBlankOrDash(beside('levelHigh') ?? '')) return null
  return {levelLow, levelHigh: higher.at(-1) ?? ''}
}

/**
 * Splits an imported position title that ends in levels. For example, `นักจัดการงานทั่วไปปฏิบัติการ/ชำนาญการ` is a job
 * title followed by two levels. Returns null, leaving the title whole, if the row's level columns contradict it.
 */
const splitTitle: Split = (text, beside) => {
  const [first = '', ...higher] = text.replace(/\)\s*$/, '').split(rangeSeparator)
  const parts = splitTitleAndLevel(first)
  if (!parts || !higher.every(parseLevel) || !canStaffCategoryHaveLevel(beside('kind'))) return null
  const own = [beside('levelLow'), beside('levelHigh')]
    .flatMap((each = '') => each.split(rangeSeparator))
    .filter(Boolean)
  if (own.length > 0 && !own.some((each) => parseLevel(each) === parseLevel(parts.level))) return null
  return {title: parts.title, levelLow: [parts.level, ...higher].join('/')}
}

const administrationOption = (value: string, word: string, ...ends: string[]) => ({
  value,
  label: `ส่วน${word}`,
  also: ['', 'ส่วน', 'ราชการส่วน', 'ราชการบริหารส่วน']
    .flatMap((start) => ['', ...ends].map((end) => start + word + end))
    .concat(listExportedHeadings(`position.administration.${value}`)),
})
const administrations = buildAllowedValuesMatcher('administration', [
  administrationOption('provincial', 'ภูมิภาค'),
  administrationOption('central', 'กลาง', 'ที่ตั้งอยู่ในจังหวัด', 'ในภูมิภาค'),
])
/**
 * Recognises the values of the administration column. The 'unknown' label that Mukda's own export writes is read as
 * empty.
 */
const administrationLabels: ColumnAllowedValues = {
  ...administrations,
  read: (text, within) =>
    listExportedHeadings('position.administration.unknown').includes(text) ? '' : administrations.read(text, within),
}

const column = (
  field: PositionImportField,
  kind: Column['kind'],
  more: Partial<Column<ParsedPositionField>>,
): Column<ParsedPositionField> => ({
  field,
  heading: positionImportColumns.headings[field],
  needed: positionImportColumns.required.includes(field),
  fallback: field === 'since' ? [] : listExportedHeadings(`position.field.${field}`),
  kind,
  ...more,
})

export function buildPositionImportFormat(
  units: readonly ImportUnit[],
  today: Day,
): ImportTableDefinition<ParsedPositionField> {
  const {unit, group} = buildUnitColumnAllowedValues(units)
  const applies: Column<ParsedPositionField>['applies'] = ({kind}) => canStaffCategoryHaveLevel(kind)
  const level = {within: 'positionType', applies} as const
  return {
    name: 'positions',
    maxRows: maxListImportRows,
    columns: [
      // A sheet may have subheading rows between its data rows. Keep the unit column first in this array, so that an
      // unrecognised subheading is read as a unit's name.
      column('unitId', unit, {also: alternativePersonnelHeadings.unit, between: true}),
      {
        field: 'group',
        heading: 'กลุ่มงาน',
        also: alternativePersonnelHeadings.group,
        kind: group,
        within: 'unitId',
        between: true,
        holds: (text) => /^(?:กลุ่ม|ฝ่าย)/.test(text),
      },
      column('kind', staffCategoryAllowedValues, {also: alternativePersonnelHeadings.personnelType, between: true}),
      column('number', 'code', {also: [...alternativePersonnelHeadings.positionNumber, 'เลขที่'], key: true}),
      column('title', 'term', {
        also: ['ตำแหน่ง', ...alternativePersonnelHeadings.positionTitle, 'สายงาน'],
        key: true,
        split: splitTitle,
      }),
      column('positionType', positionTypeAllowedValues, {
        also: alternativePersonnelHeadings.positionType,
        between: true,
        applies,
      }),
      column('levelLow', positionLevelVocabulary, {
        ...level,
        also: [
          'ระดับขั้นต่ำ',
          'ตั้งแต่ระดับ',
          'กรอบระดับ',
          'กรอบระดับตำแหน่ง',
          'ระดับ',
          ...alternativePersonnelHeadings.positionLevel,
        ],
        holds: (text) => text.split(rangeSeparator).some(parseLevel),
        split: splitRange,
      }),
      column('levelHigh', positionLevelVocabulary, {...level, also: ['ระดับขั้นสูง', 'ถึงระดับ']}),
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
export async function createPositionImportHandler(
  {db, clock}: Deps,
  {actor, ability}: Caller,
): Promise<ImportHandler<ParsedPositionField>> {
  if (!canSome(ability, 'edit', 'Position')) throw forbidden()
  const units = await loadImportUnits(db, (unitId) => can(ability, 'edit', 'Position', {unitId}))
  const directory = await unitDirectory(db)
  return {
    office: await findUploaderOffice(db, actor),
    from: {label: 'positionImport.title', href: positionImportsPath},
    form: buildPositionImportFormat(units, clock.today()),
    async take(tx, taken, table) {
      const numbers = table.rows.map(({values}) => values.number ?? '')
      const used = await loadPositionsByKey(tx.db, numbers)
      const context: PositionImportContext = {
        isKnown: (post) => isAsStored(post, used.get(positionIdentityKey(post))),
        isUsed: (post) => used.has(positionIdentityKey(post)),
        unitName: (id) => directory.get(id)?.label ?? '',
      }
      const {known, ...checked} = checkPositionRows(table, context, tx.today)
      for (const note of known) addRowNote(table.reading, 'known', note)
      await savePositionImportPreview(tx, taken, checked)
      return {location: positionImportPath(taken.id), flash: {key: 'positionImport.said.read'}}
    },
  }
}

export async function savePositionImportPreview(
  tx: Tx,
  {id, name, again}: Pick<UploadReference, 'id' | 'name' | 'again'>,
  checked: PositionImportPreview,
): Promise<void> {
  const read = {accepted: checked.accepted.length, refused: checked.refused.length, content: JSON.stringify(checked)}
  if (again) {
    const row = await previewedImport(tx, id)
    const job = row.jobId ? await loadJobProgress(tx.db, row.jobId) : null
    if (isJobActive(job)) throw conflict('positionImport.problem.underWay')
    return positionImports.change(tx, row, {...read, jobId: null}, 'read-again')
  }
  const {accountId, name: accountName} = tx.actor
  const row = {...read, fileName: name.slice(0, 255), accountId, accountName, uploadedAt: tx.now}
  await positionImports.insert(tx, {...row, state: 'previewed'}, id)
  positionImports.tell(tx, {id}, 'uploaded', {after: positionImports.fieldsOf(row)})
}

/**
 * Schedules the job that adds an import's valid rows to the position register.
 * @throws Refusal not-found; conflict if the import is already applied, has changed since `version`, or has no valid
 * rows.
 */
export async function schedulePositionImport(tx: Tx, id: string, version: number | null): Promise<string> {
  const row = await previewedImport(tx, id)
  if (version !== null && version !== row.version) throw conflict(row.jobId ? 'refusal.changed' : 'listed.readAgain')
  if (row.accepted === 0) throw conflict('positionImport.problem.nothing')
  const jobId = await scheduleJob(tx.db, {
    kind: applyPositionImportJobName,
    payload: {importId: id},
    accountId: tx.actor.accountId,
    slot: `${applyPositionImportJobName} ${id}`,
  })
  await positionImports.change(tx, row, {jobId}, 'application-requested')
  return positionImportPath(id)
}

async function previewedImport(tx: Tx, id: string): Promise<PositionImportTable> {
  const row = await positionImports.lockForUpdate(tx, id, 'read', null)
  if (row.state !== 'previewed') throw conflict('positionImport.problem.applied')
  return row
}

/**
 * Validates an import against the current register, and returns the rows that it adds.
 * @throws Refusal conflict if a unit or position number has become unavailable since the file was read.
 */
export async function preparePositionImport(tx: Tx, id: string) {
  const row = await previewedImport(tx, id)
  const {accepted} = readJson<PositionImportPreview>(row.content)
  const open = new Set((await allUnits(tx.db)).filter(({closedOn}) => closedOn === null).map(({id}) => id))
  const numbers = accepted.map(({post}) => post.number)
  const used = await loadUsedPositionKeys(tx.db, numbers)
  const mayAdd = ({post, post: {unitId}}: AcceptedPositionRow) =>
    !used.has(positionIdentityKey(post)) && open.has(unitId) && can(tx.ability, 'edit', 'Position', {unitId})
  if (!accepted.every(mayAdd)) throw conflict('positionImport.problem.changed')
  return {row, accepted}
}

const batchSize = 250

/**
 * The job that adds an import's valid rows to the position register in one transaction. An import can be applied only
 * once.
 * @throws Refusal conflict if a unit or position number has become unavailable since the preview.
 */
export const applyPositionImport: JobRunner = async (deps, run) => {
  try {
    return await transact(deps, run.caller, async (tx) => {
      const {row, accepted} = await preparePositionImport(tx, String(run.payload.importId))
      for (let done = 0; done < accepted.length; done += batchSize) {
        await addImportedPositions(tx, accepted.slice(done, done + batchSize))
        run.progress((done + batchSize) / accepted.length)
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
    if (isDuplicateKeyError(error)) throw conflict('positionImport.problem.changed')
    throw error
  }
}

/**
 * Inserts imported positions in one batch per start date. Each position's history must begin on its own start date, and
 * `addPositions` takes only one date per call.
 */
export async function addImportedPositions(tx: Tx, posts: readonly Pick<AcceptedPositionRow, 'post'>[]): Promise<void> {
  const byDay = Map.groupBy(posts, ({post}) => post.since)
  for (const [since, some] of byDay) {
    const rows = some.map(({post: {since: _, ...post}}) => buildNewPositionRow(post, tx.now))
    await addPositions(tx, rows, since)
  }
}
