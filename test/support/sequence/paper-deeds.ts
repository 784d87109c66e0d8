// The operations that random sequences may try on an engagement's working papers and their review notes.

import {newId} from '#lib'
import {addEvidence} from '#modules/audit/fieldwork/paper/evidence.actions.ts'
import {
  addNote,
  answerNote,
  clearNote,
  reviewPaper,
  signPaper,
} from '#modules/audit/fieldwork/paper/paper-sign-off.actions.ts'
import {samplePaper} from '#modules/audit/fieldwork/paper/sample.actions.ts'
import * as papers from '#modules/audit/fieldwork/paper/working-paper.actions.ts'
import {secondLookChecklist} from '#modules/audit/fieldwork/paper/working-paper.ts'
import {type Deed, nothing, one, text, upload} from './deed.ts'

const long = {purpose: text, source: text, workDone: text, result: text, conclusion: text}

export const paperDeeds = {
  paper:
    ({id, procedures: all, papers: there}, {pick}) =>
    (tx) => {
      const left = all.filter((each) => !there.some(({procedureId}) => procedureId === each.id))
      const reference = `A-${there.length + 1}`
      return papers.openPaper(tx, id, {
        ...long,
        reference,
        title: text,
        procedureId: left[pick % left.length]?.id ?? null,
        version: 0,
      })
    },
  'paper edited':
    ({id, papers: all}, {pick}) =>
    (tx) => {
      const {reference, procedureId, version, id: paper} = one(all, pick)
      return papers.editPaper(tx, id, paper, {
        ...long,
        result: newId(),
        reference,
        title: text,
        procedureId,
        version,
      })
    },
  'paper sampled':
    ({id, papers: all}, {pick}) =>
    (tx) => {
      const drawn = {population: 'numbers', source: null, lines: null, count: 9, size: 3, method: 'random', seed: '1'}
      return samplePaper(tx, id, one(all, pick).id, {...drawn, version: one(all, pick).version} as never)
    },
  'paper evidence':
    ({id, papers: all}, {pick}) =>
    (tx) =>
      addEvidence(tx, id, one(all, pick).id, upload()),
  'paper signed':
    ({id, papers: all}, {pick}) =>
    (tx) =>
      signPaper(tx, id, one(all, pick).id, {version: one(all, pick).version}),
  'paper reviewed':
    ({id, papers: all}, {pick}) =>
    (tx) =>
      reviewPaper(tx, id, one(all, pick).id, {
        version: one(all, pick).version,
        note: null,
        checklist: secondLookChecklist,
      }),
  'paper removed':
    ({id, papers: all}, {pick}) =>
    (tx, deps) =>
      papers.paperWithdrawal.run(tx, deps, {id: one(all, pick).id, parentId: id, version: null}, {}),
  note:
    ({id, papers: all}, {pick}) =>
    (tx) =>
      addNote(tx, id, one(all, pick).id, {note: text}),
  'note answered':
    ({id, notes: all}, {pick}) =>
    (tx) => {
      const row = all.find(({answer}) => answer === null) ?? one(all, pick)
      return answerNote(tx, id, row.paperId ?? nothing.id, row.id, {answer: text, version: row.version})
    },
  'note cleared':
    ({id, notes: all}, {pick}) =>
    (tx) => {
      const row = all.find(({clearedAt}) => clearedAt === null) ?? one(all, pick)
      return clearNote(tx, id, row.paperId ?? nothing.id, row.id, {version: row.version})
    },
} satisfies Record<string, Deed>
