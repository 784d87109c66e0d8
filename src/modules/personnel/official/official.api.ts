// The API operations that read, add and correct one official. No answer holds a national ID.
import {z} from 'zod'
import {buildFieldPermissionCheck} from '#core'
import {orNotFound} from '#lib'
import {type ApiRequest, formOperation, formReadOperation, input, output, readOperation} from '#services/api'
import {fullName} from '#thai'
import {findMergedOrVoidedFile} from '../duplicate/duplicate.store.ts'
import {withDerivedEducationLabel} from '../entry/education.ts'
import {positionLevels, positionTypes} from '../position/position-level.ts'
import {unitDirectory} from '../unit/unit-directory.ts'
import {
  fieldNamesByFileSection,
  listFieldsOutsideFileSections,
  officialHistoryEditTypes,
  type PersonnelFileSectionName,
} from './change/index.ts'
import {recordPersonnelFileView} from './file/index.ts'
import {officialPath, officialsPath, personnelTypes} from './official.ts'
import {findVisibleOfficial} from './official-file.store.ts'
import {officialStatuses, resolveOfficialStatus} from './official-status.ts'
import {resolveOfficialSex, sexes} from './sex.ts'
import {loadOfficialsOnStudyLeave, withStudyLeaveStatus} from './study-leave.store.ts'

const {text, date} = output

/** The fields that only some readers may see. Each has the name of its permission. */
const restrictedFields = {
  sex: z.enum(sexes).nullable().describe('As recorded, or else as the title shows; null if neither does.'),
  phone: text.nullable().describe('The telephone number; null if none is recorded.'),
  email: text.nullable().describe('The email address; null if none is recorded.'),
  birthDate: date.describe('The date of birth.'),
  enteredOn: date.describe('The first appointment.'),
  retiresOn: date.nullable().describe('The first day of retirement; null without one.'),
  education: text.nullable().describe('The highest education; null if none is recorded.'),
  onProbationSince: date.nullable().describe('The start of a probation that has not ended; else null.'),
  salary: output.money.nullable().describe('The monthly salary in baht; null if none is recorded.'),
}

const official = z
  .object({
    id: output.id,
    href: output.href,
    version: output.version,
    title: text.describe('The heading of the file: title, first name and surname.'),
    nameTitle: text.describe('The title before the name, which a change sends as `title`.'),
    firstName: text.describe('The first name.'),
    surname: text.describe('The surname.'),
    personnelType: z.enum(personnelTypes).describe('The kind of employment.'),
    status: z.enum(officialStatuses).describe('At work, away or gone.'),
    positionId: output.id.nullable().describe('The position in the establishment; null if none is linked.'),
    positionTitle: text.nullable().describe('The title of the position; null if none is recorded.'),
    positionNumber: text.nullable().describe('The number of the position; null if none is recorded.'),
    positionType: z.enum(positionTypes).nullable().describe('The type of a civil servant’s position; else null.'),
    positionLevel: z.enum(positionLevels).nullable().describe('The level of a civil servant’s position; else null.'),
    positionSince: date.nullable().describe('Since when the position is held; null if that is not recorded.'),
    unitId: output.id.describe('The unit.'),
    unit: text.describe('The name of the unit.'),
    ...z.object(restrictedFields).partial().shape,
  })
  .meta({id: 'Official', description: 'A personnel file. A field that the reader may not see is left out.'})

/** Reads a personnel file, and records that in the trail. The id of a merged file gives the file that was kept. */
async function readOfficial({ctx, deps, ability, today}: ApiRequest, id: string): Promise<z.output<typeof official>> {
  const keptId = (await findMergedOrVoidedFile(deps.db, id))?.officialId ?? id
  const stored = orNotFound(await findVisibleOfficial(deps.db, ability, keptId))
  await recordPersonnelFileView(deps, ctx.state.caller, stored)
  const [row = stored] = await withDerivedEducationLabel(deps.db, [stored])
  const may = buildFieldPermissionCheck(ability, 'read', 'Official', row)
  const {phone, email, birthDate, enteredOn, retiresOn, education, onProbationSince} = row
  const restricted: z.output<z.ZodObject<typeof restrictedFields>> = {
    ...{sex: resolveOfficialSex(row), phone, email, birthDate, enteredOn, retiresOn, education, onProbationSince},
    salary: output.toBaht(row.salary),
  }
  const {version, firstName, surname, personnelType, positionId, positionTitle, positionNumber, unitId} = row
  return {
    ...{
      id: row.id,
      href: officialPath(row.id),
      version,
      title: fullName(row),
      nameTitle: row.title,
      firstName,
      surname,
    },
    ...{personnelType, positionId, positionTitle, positionNumber},
    status: resolveOfficialStatus(withStudyLeaveStatus(row, await loadOfficialsOnStudyLeave(deps.db, today))),
    positionType: row.positionType,
    positionLevel: row.positionLevel,
    positionSince: row.positionSince,
    unitId,
    unit: (await unitDirectory(deps.db)).get(unitId)?.label ?? '',
    ...Object.fromEntries(Object.entries(restricted).filter(([field]) => may(field))),
  }
}

const requiredFields = {
  title: input.text(255).describe('The title before the name, such as นาง.'),
  firstName: input.text(255),
  surname: input.text(255),
  birthDate: input.date,
  enteredOn: input.date.describe('The first appointment.'),
  unitId: input.id,
}

const optionalFields = {
  sex: input.choice(sexes).nullish().describe('Needed only if the title does not show it.'),
  education: input.text(255).nullish(),
  phone: input.text(255).nullish(),
  email: input.text(255).nullish(),
  personnelType: input.choice(personnelTypes).optional().describe('A new official is a civil servant by default.'),
  positionTitle: input.text(255).nullish(),
  positionNumber: input.text(255).nullish(),
  positionType: input.choice(positionTypes).nullish().describe('For civil servants.'),
  positionLevel: input.choice(positionLevels).nullish().describe('For civil servants.'),
  positionSince: input.date.nullish(),
  salary: input.money.nullish().describe('The monthly salary in baht.'),
  status: input.choice(officialStatuses).optional().describe('A new official is at work by default.'),
  onProbationSince: input.date.nullish(),
  probationEvaluations: input.integer(0, 20).nullish(),
  probationExtended: input.boolean.nullish(),
  probationExtendedAgain: input.boolean.nullish(),
  unusualConfirmed: input.boolean.nullish().describe('Answers a question about the salary with yes.'),
}

const manner = input
  .choice(officialHistoryEditTypes, 'official.manner')
  .nullish()
  .describe('`change` applies from a date, and `correction` replaces a value that was never true.')

const common = {
  answer: official,
  // The form's own checkbox would also confirm a namesake, which the program has not seen.
  toForm: <Body extends object>(body: Body) => ({...body, unusualConfirmed: undefined}),
  isAnswered: ({field}: {field: string | null}, body: {unusualConfirmed?: boolean | null | undefined}) =>
    field === 'salary' && body.unusualConfirmed === true,
  present: (request: ApiRequest, {id}: {id: string}) => readOfficial(request, id),
}

const addOfficial = formOperation({
  ...common,
  path: officialsPath,
  summary: 'Add an official',
  body: {nationalId: input.text(40), ...requiredFields, ...optionalFields},
  creates: true,
})

const cards = {
  card: input
    .commaList(input.choice(Object.keys(fieldNamesByFileSection) as PersonnelFileSectionName[]))
    .optional()
    .describe('Limits the fields to those of these parts of the file.'),
}

const correctOfficial = formOperation({
  ...common,
  path: `${officialsPath}/:id/correction`,
  summary: 'Change or correct an official’s file',
  query: cards,
  body: {
    reason: input.text(2000).describe('Why the file is changed, for the audit trail.'),
    nationalId: input.text(40).optional().describe('Replaces the stored ID, unless it is empty.'),
    ...z.object(requiredFields).partial().shape,
    ...optionalFields,
    postingManner: manner,
    postingSince: input.date.nullish().describe('From when the position or unit applies.'),
    salaryManner: manner,
    salarySince: input.date.nullish().describe('From when the salary applies.'),
    statusManner: manner,
    statusSince: input.date.nullish().describe('From when the status applies.'),
    retiresOn: input.date.nullish().describe('The first day of retirement. Null calculates it from the date of birth.'),
    absentSince: input.date.nullish(),
    absenceExcused: input.boolean.nullish(),
    disciplinaryCaseOpenedOn: input.date.nullish(),
    noDisciplinaryCase: input.boolean.nullish(),
    orderNumber: input.text(200).nullish().describe('Needed if the change appoints or removes an oversight officer.'),
  },
  check: (body, {query}) =>
    listFieldsOutsideFileSections(query.card ?? [])
      .filter((field) => field in body)
      .map((field) => ({field, message: {key: 'official.form.outsideCard'}})),
})

export const officialOperations = [
  addOfficial,
  formReadOperation({path: `${officialsPath}/new`, summary: 'The choices for a new official', write: addOfficial}),
  readOperation({
    path: `${officialsPath}/:id`,
    summary: 'An official’s file',
    answer: official,
    read: (request) => readOfficial(request, request.param('id')),
  }),
  correctOfficial,
  formReadOperation({
    path: correctOfficial.path,
    summary: 'The values and choices for correcting an official’s file',
    query: cards,
    write: correctOfficial,
  }),
]
