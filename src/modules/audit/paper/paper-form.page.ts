import type {Translate} from '#core'
import {acceptedFiles} from '#lib/file-kinds'
import {type FieldDefinition, type FormState, formPage, type Option} from '#web'
import type {EngagementTable, EvidenceTable, ReviewNoteTable} from '../engagement/tables.ts'
import type {ReviewWay} from '../programme/review-way.ts'
import {mostSent} from './evidence-sent.ts'
import {crumbsTo} from './paper-index.page.ts'
import type {procedureChoices, WorkingPaperRow} from './working-paper.store.ts'
import {longTexts, paperPath, papersPath, secondLookChecklist} from './working-paper.ts'

type Procedures = Awaited<ReturnType<typeof procedureChoices>>

const rows = {purpose: 3, source: 3, workDone: 10, result: 10, conclusion: 4}

function fieldsOf(procedures: Procedures): FieldDefinition[] {
  const options: Option[] = procedures.map(({id, position, what}) => ({value: id, label: `${position}. ${what}`}))
  return [
    {name: 'reference', kind: 'text', label: 'paper.reference', help: 'paper.referenceHelp', max: 12, width: 'short'},
    {name: 'title', kind: 'text', label: 'paper.titleField', max: 240},
    {
      name: 'procedureId',
      kind: 'select',
      label: 'paper.procedure',
      options,
      optional: true,
      blank: 'paper.noProcedure',
    },
    ...longTexts.map(
      (part): FieldDefinition => ({
        name: part,
        kind: 'textarea',
        label: `paper.${part}`,
        help: `paper.help.${part}`,
        optional: true,
        rows: rows[part],
        max: part === 'workDone' || part === 'result' ? 40_000 : 8000,
      }),
    ),
  ]
}

type NewRead = {engagement: EngagementTable; procedures: Procedures; reference: string; procedureId: string | null}

export function newPaperForm(
  {engagement, procedures, reference, procedureId}: NewRead,
  formState: FormState,
  t: Translate,
) {
  const back = papersPath(engagement.id)
  const from = procedures.find(({id}) => id === procedureId)
  const page = formPage(
    {
      title: t('paper.new'),
      above: crumbsTo(engagement, t),
      lead: t('paper.newLead'),
      verb: t('paper.create'),
      action: back,
      back,
    },
    fieldsOf(procedures),
    formState,
    t,
    {reference, procedureId: procedureId ?? '', title: from?.subject ?? '', purpose: from?.purpose ?? ''},
  )
  return {...page, theirs: []}
}

type EditRead = {engagement: EngagementTable; paper: WorkingPaperRow; procedures: Procedures; accountId: string | null}

/**
 * If somebody else has saved the paper meanwhile, their text is shown beside what was typed, so that nothing is lost.
 */
export function editPaperForm(
  {engagement, paper, procedures, accountId}: EditRead,
  formState: FormState,
  t: Translate,
) {
  const back = paperPath(paper)
  const others = paper.preparerId !== accountId
  const page = formPage(
    {
      title: t('paper.editTitle', {reference: paper.reference}),
      above: [...crumbsTo(engagement, t), {label: `${paper.reference} ${paper.title}`, href: back}],
      lead: t(paper.state === 'draft' ? (others ? 'paper.editOthers' : 'paper.editLead') : 'paper.editSigned'),
      verb: t('paper.save'),
      action: `${back}/edit`,
      back,
      version: paper.version,
    },
    fieldsOf(procedures),
    formState,
    t,
    writtenOf(paper),
  )
  return {...page, theirs: formState.refused?.key === 'refusal.changed' ? theirsOf(paper, formState, t) : []}
}

const writtenOf = (paper: WorkingPaperRow): Record<string, string> =>
  Object.fromEntries(
    (['reference', 'title', 'procedureId', ...longTexts] as const).map((field) => [field, paper[field] ?? '']),
  )

const typed = (formState: FormState, field: string): string =>
  String(formState.values?.[field] ?? '').replaceAll('\r\n', '\n')

/** The other person's text, for each field where it differs from what was typed. */
const theirsOf = (paper: WorkingPaperRow, formState: FormState, t: Translate) =>
  (['reference', 'title', ...longTexts] as const)
    .filter((field) => (paper[field] ?? '') !== typed(formState, field).trim())
    .map((field) => ({
      label: t(field === 'title' ? 'paper.titleField' : `paper.${field}`),
      text: paper[field],
      href: `#f-${field}`,
    }))

type Of = {engagement: EngagementTable; paper: WorkingPaperRow}

const placeOf = ({engagement, paper}: Of, t: Translate) => ({
  above: [...crumbsTo(engagement, t), {label: `${paper.reference} ${paper.title}`, href: paperPath(paper)}],
  back: paperPath(paper),
})

export function sentEvidenceForm(of: Of, options: Option[], formState: FormState, t: Translate) {
  const place = placeOf(of, t)
  const labels = {
    title: t('answer.evidence.title'),
    lead: t(options.length < mostSent ? 'answer.evidence.lead' : 'answer.evidence.leadMost', {count: mostSent}),
    verb: t('answer.evidence.submit'),
  }
  const fields = [{name: 'sent', kind: 'checkboxes', label: 'answer.evidence.choose', options}] as const
  const nothing = {
    why: t('answer.evidence.none'),
    todo: null,
    action: {label: t('answer.evidence.back'), href: place.back},
  }
  return {
    ...formPage({...place, ...labels, action: `${place.back}/evidence/sent`}, fields, formState, t),
    empty: options.length === 0 && formState.values === null ? nothing : null,
  }
}

export function evidenceForm(of: Of, replaced: EvidenceTable | null, formState: FormState, t: Translate) {
  const place = placeOf(of, t)
  return formPage(
    {
      ...place,
      title: t(replaced ? 'paper.evidence.replace' : 'paper.evidence.add'),
      lead: replaced ? t('paper.evidence.replaceLead', {name: replaced.name}) : t('paper.evidence.addLead'),
      verb: t(replaced ? 'paper.evidence.replace' : 'paper.evidence.attach'),
      action: replaced ? `${place.back}/evidence/${replaced.id}/replacement` : `${place.back}/evidence`,
    },
    [
      {
        name: 'file',
        kind: 'file',
        label: 'paper.evidence.file',
        help: 'paper.evidence.fileHelp',
        accept: acceptedFiles(),
      },
    ],
    formState,
    t,
  )
}

export function noteForm(of: Of, formState: FormState, t: Translate) {
  const place = placeOf(of, t)
  return formPage(
    {
      ...place,
      title: t('paper.note.add'),
      lead: t('paper.note.lead'),
      verb: t('paper.note.send'),
      action: `${place.back}/notes`,
    },
    [{name: 'note', kind: 'textarea', label: 'paper.note.one', max: 4000, rows: 5}],
    formState,
    t,
  )
}

export function answerForm(of: Of, note: ReviewNoteTable, formState: FormState, t: Translate) {
  const place = placeOf(of, t)
  return formPage(
    {
      ...place,
      title: t('paper.note.reply'),
      lead: t('paper.note.asked', {name: note.notedByName, note: note.note}),
      verb: t('paper.note.sendAnswer'),
      action: `${place.back}/notes/${note.id}/answer`,
      version: note.version,
    },
    [{name: 'answer', kind: 'textarea', label: 'paper.note.answer', max: 4000, rows: 5}],
    formState,
    t,
    {answer: note.answer ?? ''},
  )
}

export function reviewForm(of: Of, way: ReviewWay, formState: FormState, t: Translate) {
  const place = placeOf(of, t)
  const checklist: FieldDefinition = {
    name: 'checklist',
    kind: 'checkboxes',
    label: 'paper.checklist',
    help: 'paper.checklistHelp',
    options: secondLookChecklist.map((key) => ({value: key, label: t(`paper.check.${key}`)})),
  }
  return formPage(
    {
      ...place,
      title: t(`paper.review.${way}`),
      lead: t(`paper.review.lead.${way}`),
      verb: t('paper.review.sign'),
      action: `${place.back}/review`,
      version: of.paper.version,
    },
    [
      ...(way === 'second-look' ? [checklist] : []),
      {name: 'note', kind: 'textarea', label: 'paper.review.note', optional: true, max: 2000, rows: 3},
    ],
    formState,
    t,
  )
}
