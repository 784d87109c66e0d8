// The operations that random sequences may try on an engagement's working papers and their review notes.

import {newId} from '#lib'
import {addEvidence} from '#modules/audit/fieldwork/paper/evidence.actions.ts'
import {
  addReviewNote,
  answerReviewNote,
  clearReviewNote,
  reviewWorkingPaper,
  signWorkingPaper,
} from '#modules/audit/fieldwork/paper/paper-sign-off.actions.ts'
import {drawWorkingPaperSample} from '#modules/audit/fieldwork/paper/sample.actions.ts'
import * as papers from '#modules/audit/fieldwork/paper/working-paper.actions.ts'
import {workingPaperSelfReviewChecklist} from '#modules/audit/fieldwork/paper/working-paper.ts'
import {fillerText, nonexistentRow, pickRow, type SequenceOperation, uniqueEvidenceUpload} from './operation.ts'

const long = {purpose: fillerText, source: fillerText, workDone: fillerText, result: fillerText, conclusion: fillerText}

export const workingPaperOperations = {
  paper:
    ({id, procedures: all, papers: there}, {pick}) =>
    (tx) => {
      const left = all.filter((each) => !there.some(({procedureId}) => procedureId === each.id))
      const reference = `A-${there.length + 1}`
      return papers.createWorkingPaper(tx, id, {
        ...long,
        reference,
        title: fillerText,
        procedureId: left[pick % left.length]?.id ?? null,
        version: 0,
      })
    },
  'paper edited':
    ({id, papers: all}, {pick}) =>
    (tx) => {
      const {reference, procedureId, version, id: paper} = pickRow(all, pick)
      return papers.editWorkingPaper(tx, id, paper, {
        ...long,
        result: newId(),
        reference,
        title: fillerText,
        procedureId,
        version,
      })
    },
  'paper sampled':
    ({id, papers: all}, {pick}) =>
    (tx) => {
      const drawn = {population: 'numbers', source: null, lines: null, count: 9, size: 3, method: 'random', seed: '1'}
      return drawWorkingPaperSample(tx, id, pickRow(all, pick).id, {
        ...drawn,
        version: pickRow(all, pick).version,
      } as never)
    },
  'paper evidence':
    ({id, papers: all}, {pick}) =>
    (tx) =>
      addEvidence(tx, id, pickRow(all, pick).id, uniqueEvidenceUpload()),
  'paper signed':
    ({id, papers: all}, {pick}) =>
    (tx) =>
      signWorkingPaper(tx, id, pickRow(all, pick).id, {version: pickRow(all, pick).version}),
  'paper reviewed':
    ({id, papers: all}, {pick}) =>
    (tx) =>
      reviewWorkingPaper(tx, id, pickRow(all, pick).id, {
        version: pickRow(all, pick).version,
        note: null,
        checklist: workingPaperSelfReviewChecklist,
      }),
  'paper removed':
    ({id, papers: all}, {pick}) =>
    (tx, deps) =>
      papers.workingPaperWithdrawal.run(tx, deps, {id: pickRow(all, pick).id, parentId: id, version: null}, {}),
  note:
    ({id, papers: all}, {pick}) =>
    (tx) =>
      addReviewNote(tx, id, pickRow(all, pick).id, {note: fillerText}),
  'note answered':
    ({id, notes: all}, {pick}) =>
    (tx) => {
      const row = all.find(({answer}) => answer === null) ?? pickRow(all, pick)
      return answerReviewNote(tx, id, row.paperId ?? nonexistentRow.id, row.id, {
        answer: fillerText,
        version: row.version,
      })
    },
  'note cleared':
    ({id, notes: all}, {pick}) =>
    (tx) => {
      const row = all.find(({clearedAt}) => clearedAt === null) ?? pickRow(all, pick)
      return clearReviewNote(tx, id, row.paperId ?? nonexistentRow.id, row.id, {version: row.version})
    },
} satisfies Record<string, SequenceOperation>
