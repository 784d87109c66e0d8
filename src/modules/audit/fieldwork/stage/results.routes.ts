// The combined form that writes a working paper for each open procedure, and a finding where the result calls for one.
import type {Deps, Translate, Tx} from '#core'
import {addDays} from '#thai'
import {type Ctx, field, type Input, type Routes, rowField} from '#web'
import {buildFieldError, optionalText} from '#web/fields'
import {addFinding} from '../../follow-up/finding/draft/draft.actions.ts'
import {buildOfficeDefinedOptions, findingFields} from '../../follow-up/finding/finding.fields.ts'
import {loadSeverityLevels} from '../../follow-up/finding/severity.ts'
import {isConsulting} from '../engagement/engagement.ts'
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

const findingPart = <Name extends keyof typeof findingFields>(name: Name) => ({
  ...findingFields[name],
  widget: {...findingFields[name].widget, label: `finding.field.${name}`, rows: 2},
})

const findingRowFields = {
  title: field.text(240, {label: 'finding.field.title', help: 'stage.help.findingTitle', optional: true}),
  severity: field.custom(
    {...findingFields.severity.widget, optional: true, neededWhen: 'stage.needed.finding'},
    optionalText(60),
  ),
  criteria: findingPart('criteria'),
  conditionFound: field.prose(8000, {
    label: 'finding.field.conditionFound',
    help: 'stage.help.condition',
    optional: true,
    rows: 2,
  }),
  cause: findingPart('cause'),
  effect: findingPart('effect'),
  recommendation: findingPart('recommendation'),
  owner: findingPart('owner'),
  dueOn: findingPart('dueOn'),
}
const {source, workDone, conclusion} = workingPaperFields
const rowFields = {
  result: field.prose(8000, {label: 'paper.result', help: 'stage.help.result', optional: true}),
  files: attachAndSignFields.files,
  source,
  workDone,
  conclusion,
  ...findingRowFields,
}
type Row = Input<typeof rowFields> & {key: string}
type Loaded = ReturnType<typeof load>

function load(read: EngagementForStageForm, _: Deps, ctx: Ctx) {
  const {procedures} = read.file
  const open = listOpenProcedures(read.file)
  // A procedure that a colleague has finished since the form was shown keeps its row, so that no typed text is lost.
  const isTyped = (id: string) => Boolean(ctx.state.body[rowField('result', id)])
  return {
    ...read,
    procedures: procedures.flatMap((it, at) => (open.includes(it) || isTyped(it.id) ? {...it, number: at + 1} : [])),
  }
}

export function resultsRoutes(router: Routes, deps: Deps): void {
  createEngagementStageForms(router, deps)('results', {
    ...stageFormRoute(deps, 'results', 'fieldwork', load),
    elsewhere: ({engagement, procedures}) => (procedures.length > 0 ? null : workingPapersPath(engagement.id)),
    fields: {
      rows: repeatFieldsPerRecord(rowFields),
      sign: field.checkbox({label: 'stage.sign.papers', help: 'stage.sign.paperHelp'}),
    },
    adapt: ({procedures}) => ({rows: repeatFieldsPerRecord(rowFields, procedures)}),
    async widgets({procedures}) {
      const options = buildOfficeDefinedOptions(await loadSeverityLevels(deps.db, deps.clock.today()))
      return flattenRowValues(procedures, () => ({severity: {options}}))
    },
    suggest: ({engagement, procedures}) =>
      flattenRowValues(procedures, (procedure) => ({
        ...proposeTextsFromProcedure(procedure),
        title: null,
        criteria: engagement.criteria,
        owner: engagement.agencyName,
        dueOn: addDays(deps.clock.today(), proposedCorrectionDays),
      })),
    ...sectionedFormView(buildSections),
    check: ({rows = [], sign}) => [
      ...rows.flatMap((row) =>
        listMissingFields(row, sign).map((name) => buildFieldError(rowField(name, row.key), 'form.required')),
      ),
      ...(rows.some(isStarted) ? [] : [buildFieldError('', 'stage.problem.noResult')]),
    ],
    async run(tx, read, {rows, sign}) {
      await runActionsCollectingErrors(async (attempt) => {
        for (const row of rows.filter(isStarted))
          await attempt(
            () => saveResult(tx, read, row, sign),
            (name) => rowField(name in rowFields ? name : 'result', row.key),
          )
      })
    },
  })
}

/** Whether the user has entered anything about a finding. Its other fields have proposed values. */
const hasFinding = ({title, severity, conditionFound, cause, effect, recommendation}: Row): boolean =>
  [title, severity, conditionFound, cause, effect, recommendation].some(Boolean)

const isStarted = (row: Row): boolean =>
  Boolean(row.result || row.conclusion) || row.files.length > 0 || hasFinding(row)

function listMissingFields(row: Row, sign: boolean | undefined): string[] {
  if (!isStarted(row)) return []
  return [
    ...(sign ? missingWorkingPaperParts(row, row.files.length > 0) : []),
    ...(hasFinding(row) ? (['result', 'severity'] as const).filter((name) => row[name] === null) : []),
  ]
}

const toTitle = (text: string): string => text.replace(/\n.*/s, '').replaceAll('\t', ' ').slice(0, 240).trim()

/** A procedure's subject, or its first line if the subject does not distinguish it from the other procedures. */
const procedureTitle = ({id, subject, what}: Loaded['procedures'][number], {procedures}: Loaded['file']): string =>
  procedures.some((other) => other.id !== id && other.subject === subject) ? toTitle(what) : subject

async function saveResult(tx: Tx, {engagement, file, procedures}: Loaded, row: Row, sign: boolean) {
  const {key, result, files, source, workDone, conclusion, title, severity, conditionFound, ...finding} = row
  const procedure = getRecordForFormRow(procedures, key)
  const {purpose} = procedure
  const paperId = await createWorkingPaper(tx, engagement.id, {
    reference: nextWorkingPaperReference(await lastWorkingPaperReference(tx.db, engagement.id)),
    title: procedureTitle(procedure, file),
    ...{procedureId: key, purpose, source, workDone, result, conclusion, version: 0},
  })
  await attachEvidenceAndSign(tx, engagement.id, paperId, {files, sign})
  if (!result || !severity) return
  await addFinding(tx, engagement.id, {
    ...{
      ...finding,
      title: title ?? toTitle(conditionFound ?? result),
      severity,
      conditionFound: conditionFound ?? result,
    },
    ...{agencyId: engagement.agencyId, seriousNotedOn: null, papers: [paperId], version: 0},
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
        {title: t('stage.section.paperTexts'), fields: inRow(['source', 'workDone', 'conclusion'])},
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
  return [...sections, {title: t('stage.section.signature'), fields: ['sign'], links}]
}
