// The combined form that writes a working paper for each open procedure, and a finding where the result calls for one.

import type {Deps, Translate, Tx} from '#core'
import {addDays, cleanLines} from '#thai'
import {type Ctx, field, type Input, type Routes, rowField} from '#web'
import {buildFieldError, optionalText} from '#web/fields'
import {addFinding} from '../../follow-up/finding/draft/draft.actions.ts'
import {loadFindingFormWidgets} from '../../follow-up/finding/draft/draft.routes.ts'
import {findingFields, validateFindingAmounts} from '../../follow-up/finding/finding.fields.ts'
import {isAuditRound} from '../agency/engagement-agency.ts'
import {isConsulting} from '../engagement/engagement.ts'
import {resultsGridPath} from '../paper/agency-results.ts'
import {attachAndSignFields, attachEvidenceAndSign} from '../paper/paper-sign-off.actions.ts'
import {createWorkingPaper} from '../paper/working-paper.actions.ts'
import {workingPaperFields} from '../paper/working-paper.fields.ts'
import {lastWorkingPaperReference} from '../paper/working-paper.store.ts'
import {
  missingWorkingPaperParts,
  nextWorkingPaperReference,
  proposeTextsFromProcedure,
  workingPapersPath,
} from '../paper/working-paper.ts'
import {listOpenProcedures} from '../programme/procedure.ts'
import {runActionsCollectingErrors} from './compose.ts'
import {
  buildSharedEvidenceSection,
  buildSharedEvidenceWidgets,
  sharedEvidenceFields,
  validateSharedEvidence,
  withSharedFiles,
} from './shared-evidence.ts'
import {
  createEngagementStageForms,
  type EngagementForStageForm,
  flattenRowValues,
  getRecordForFormRow,
  repeatFieldsPerRecord,
  sectionedFormView,
  stageFormRoute,
} from './stage-form.ts'

/** The time that is proposed for correcting a finding. No law prescribes it, and the auditor can change the date. */
const proposedCorrectionDays = 60

const {papers: _cited, ...ofFinding} = findingFields
const labelled = Object.fromEntries(
  Object.entries(ofFinding).map(([name, {widget, schema}]) => [
    name,
    {widget: {label: `finding.field.${name}`, ...widget, ...(widget.rows && {rows: 2})}, schema},
  ]),
) as typeof ofFinding

/** The fields of a finding's own form. Those that it requires are needed only in a row that has a finding. */
const findingRowFields = {
  ...labelled,
  title: field.text(240, {label: 'finding.field.title', help: 'stage.help.findingTitle', optional: true}),
  severity: field.custom(
    {...findingFields.severity.widget, optional: true, neededWhen: 'stage.needed.finding'},
    optionalText(60),
  ),
  agencyId: field.reference({label: 'audit.agency', optional: true, neededWhen: 'stage.needed.finding'}),
  conditionFound: field.prose(8000, {
    label: 'finding.field.conditionFound',
    help: 'stage.help.condition',
    optional: true,
    rows: 2,
  }),
}
const {purpose, source, workDone, conclusion} = workingPaperFields
const paperRowFields = {purpose, source, workDone, conclusion}
const rowFields = {
  result: field.prose(8000, {
    label: 'paper.result',
    help: 'stage.help.result',
    optional: true,
    neededWhen: 'stage.needed.signature',
  }),
  files: attachAndSignFields.files,
  ...paperRowFields,
  ...findingRowFields,
}
type Row = Input<typeof rowFields> & {key: string}
type Loaded = ReturnType<typeof load>

type Procedure = EngagementForStageForm['file']['procedures'][number]

function load(read: EngagementForStageForm, deps: Deps, ctx: Ctx) {
  const {engagement, file} = read
  const {body} = ctx.state
  // A form that was opened yesterday has proposed another date.
  const dueOn = typeof body.proposedDueOn === 'string' ? body.proposedDueOn : proposeDueDate(deps)
  const proposeRow = (procedure: Procedure) => ({
    ...proposeTextsFromProcedure(procedure),
    ...{title: null, agencyId: engagement.agencyId, criteria: engagement.criteria, owner: engagement.agencyName, dueOn},
  })
  const open = listOpenProcedures(file)
  // A procedure that a colleague has finished since the form was shown keeps its row, so that no typed text is lost.
  const isTyped = (it: Procedure) =>
    Object.keys(rowFields).some(
      (name) => name !== 'dueOn' && differs(body[rowField(name, it.id)], proposeRow(it), name),
    )
  return {
    ...read,
    procedures: file.procedures.flatMap((it, at) =>
      open.includes(it) || isTyped(it) ? {...it, number: at + 1, proposed: proposeRow(it)} : [],
    ),
  }
}

export const proposeDueDate = ({clock}: Deps) => addDays(clock.today(), proposedCorrectionDays)

/** Whether a field has a value other than its proposed one. */
export function differs(value: unknown, proposed: object, name: string): boolean {
  const normalise = (of: unknown) =>
    cleanLines(String(of ?? ''))
      .replace(/\s+/g, ' ')
      .trim()
  return ![normalise(Reflect.get(proposed, name)), ''].includes(normalise(value))
}

export function resultsRoutes(router: Routes, deps: Deps): void {
  createEngagementStageForms(router, deps)('results', {
    ...stageFormRoute(deps, 'results', 'fieldwork', load),
    elsewhere({engagement: {id}, file, procedures}) {
      if (isAuditRound(file.agencies)) return resultsGridPath(id)
      return procedures.length > 0 ? null : workingPapersPath(id)
    },
    fields: {
      rows: repeatFieldsPerRecord(rowFields),
      ...sharedEvidenceFields,
      proposedDueOn: field.hidden(optionalText(10)),
      sign: field.checkbox({label: 'stage.sign.papers', help: 'stage.sign.paperHelp'}),
    },
    adapt: ({procedures}) => ({rows: repeatFieldsPerRecord(rowFields, procedures)}),
    async widgets({engagement: {id: engagementId, agencyId}, file, procedures}, _t, ctx) {
      const {papers: _, seriousNotedOn, ...widgets} = await loadFindingFormWidgets(ctx, deps, {engagementId, agencyId})
      const options = procedures.map((it) => ({value: it.id, label: `${it.number}. ${procedureTitle(it, file)}`}))
      const ofRows = flattenRowValues<Procedure, object | null>(procedures, ({id}) => ({
        ...widgets,
        seriousNotedOn: {shownIf: {...seriousNotedOn.shownIf, field: rowField('severity', id)}},
      }))
      return {...ofRows, ...buildSharedEvidenceWidgets(options)}
    },
    suggest: ({procedures}) => ({
      proposedDueOn: proposeDueDate(deps),
      ...flattenRowValues(procedures, ({proposed}) => proposed),
    }),
    ...sectionedFormView(buildSections),
    check: async ({sign, ...input}, read) => [
      ...(await validateSharedEvidence(deps, input)),
      ...withSharedFiles(input).flatMap((row) =>
        [
          ...validateRequiredFields(read, row, sign),
          ...validateFindingAmounts({toReturn: row.toReturn, returned: row.returned}),
        ].map((problem) => ({...problem, field: rowField(problem.field, row.key)})),
      ),
      ...(withSharedFiles(input).some((row) => isStarted(read, row))
        ? []
        : [buildFieldError('', 'stage.problem.noResult')]),
    ],
    async run(tx, read, {sign, ...input}) {
      await runActionsCollectingErrors(async (attempt) => {
        for (const row of withSharedFiles(input).filter((each) => isStarted(read, each)))
          await attempt(
            () => saveResult(tx, read, row, sign),
            (name) => rowField(name in rowFields ? name : 'result', row.key),
          )
      })
    },
  })
}

function hasTyped({procedures}: Loaded, row: Row, fields: object): boolean {
  const {proposed} = getRecordForFormRow(procedures, row.key)
  return Object.keys(fields).some((name) => differs(Reflect.get(row, name), proposed, name))
}

const isStarted = (read: Loaded, row: Row): boolean => hasTyped(read, row, rowFields)

/** These fields are otherwise optional, so each error says what needs the field. */
function validateRequiredFields(read: Loaded, row: Row, sign: boolean | undefined) {
  if (!isStarted(read, row)) return []
  const forFinding: string[] = hasTyped(read, row, findingRowFields)
    ? (['result', 'severity', 'agencyId'] as const).filter((name) => row[name] === null)
    : []
  const forSigning = sign ? missingWorkingPaperParts(row, row.files.length > 0) : []
  return [
    ...forSigning
      .filter((name) => !forFinding.includes(name))
      .map((name) => buildFieldError(name, 'stage.problem.neededToSign', {label: `paper.${name}`})),
    ...forFinding.map((name) => buildFieldError(name, 'stage.problem.neededForFinding')),
  ]
}

const toTitle = (text: string): string => text.replace(/\n.*/s, '').replaceAll('\t', ' ').slice(0, 240).trim()

/** A procedure's subject, or its first line if the subject does not distinguish it from the other procedures. */
export const procedureTitle = ({id, subject, what}: Procedure, {procedures}: Loaded['file']): string =>
  procedures.some((other) => other.id !== id && other.subject === subject) ? toTitle(what) : subject

async function saveResult(tx: Tx, {engagement, file, procedures}: Loaded, row: Row, sign: boolean) {
  const {
    key,
    result,
    files,
    purpose,
    source,
    workDone,
    conclusion,
    title,
    severity,
    agencyId,
    conditionFound,
    ...finding
  } = row
  const procedure = getRecordForFormRow(procedures, key)
  const paperId = await createWorkingPaper(tx, engagement.id, {
    reference: nextWorkingPaperReference(await lastWorkingPaperReference(tx.db, engagement.id)),
    title: procedureTitle(procedure, file),
    ...{procedureId: key, purpose, source, workDone, result, conclusion, version: 0},
  })
  await attachEvidenceAndSign(tx, engagement.id, paperId, {files, sign})
  if (!result || !severity || !agencyId) return
  await addFinding(tx, engagement.id, {
    ...{
      ...finding,
      title: title ?? toTitle(conditionFound ?? result),
      severity,
      conditionFound: conditionFound ?? result,
    },
    ...{agencyId, papers: [paperId], version: 0},
  })
}

function buildSections({engagement, file, procedures}: Loaded, t: Translate) {
  const sections = procedures.map((procedure) => {
    const {id, number, what} = procedure
    const title = procedureTitle(procedure, file)
    const inRow = (names: string[]) => names.map((name) => rowField(name, id))
    return {
      title: `${number}. ${title}`,
      texts: [{label: t('programme.field.what'), text: what === title ? null : what}],
      fields: inRow(['result', 'files']),
      folds: [
        {title: t('stage.section.paperTexts'), fields: inRow(Object.keys(paperRowFields))},
        ...(isConsulting(engagement)
          ? []
          : [
              {
                title: t('stage.section.finding'),
                fields: inRow(Object.keys(findingRowFields)),
                openedBy: rowField('severity', id),
              },
            ]),
      ],
    }
  })
  const links = [{label: t('stage.link.papers'), href: workingPapersPath(engagement.id)}]
  return [...sections, buildSharedEvidenceSection(t), {title: t('stage.section.signature'), fields: ['sign'], links}]
}
