import type {Deps} from '#core'
import {conflict, forbidden, notFound, orNotFound, pluckIds} from '#lib'
import {
  listDuplicateRegistryNumberQuestions,
  loadDocumentSigning,
  showIssuedDocument,
  showSeveralDrafts,
  signedDocumentPart,
} from '#services/documents'
import {
  type Ctx,
  correctionForm,
  correctionReason,
  field,
  formGroup,
  parseQueryParams,
  type Routes,
  withdrawalForm,
} from '#web'
import {optionalText} from '#web/fields'
import {
  assertCombinedVersionUnchanged,
  buildDraftDocumentLinks,
  calculateCombinedVersion,
  sectionedFormView,
} from '../../fieldwork/stage/stage-form.ts'
import {
  adaptLetterBatch,
  buildLetterBatchGrid,
  buildLetterBatchWidgets,
  describeRecordedLetters,
  letterBatchFields,
  listLetterBatchQuestions,
  numberLetters,
  validateLetterBatch,
} from '../../letter-batch.ts'
import {auditLettersMatter} from '../../letter-signing.ts'
import {agencyAuditsPath} from '../auditee/notice.ts'
import {listBarredFindingIds} from '../finding/barring-impairments.ts'
import {
  discardFollowUpLetter,
  followUpLetterCorrection,
  followUpLetterWithdrawal,
  sendFollowUpLetters,
  validateLetterDate,
} from './letter.actions.ts'
import {followUpLetter} from './letter.paper.ts'
import {isLetterDestroyed} from './letter-disposal.store.ts'
import {mayAgencyReadLetter} from './received-letters.ts'
import {listLettersOpenTo, roundCrumbs} from './round.page.ts'
import {loadRequestedRound} from './round.routes.ts'
import {findRoundLetter, type RoundLetter, type RoundProgress} from './round.store.ts'
import {
  followUpLetterKind,
  followUpLetterPath,
  followUpRoundPath,
  receivedFollowUpLetterPath,
  roundSendingPath,
} from './round.ts'

const numberAndDate = {sentOn: field.actDay(), letter: field.text(120, {width: 'medium'})}

/** The print pages of a round's letters, and the forms that record, correct and withdraw them. */
export function followUpLetterRoutes(router: Routes, deps: Deps): void {
  const path = followUpLetterPath({roundId: ':id', id: ':letter'})
  async function loadLetter(ctx: Ctx, action: 'read' | 'edit' = 'edit') {
    const round = await loadRequestedRound(ctx, deps, action)
    const entry = orNotFound(round.letters.find(({id}) => id === ctx.params.letter))
    if (await isLetterDestroyed(deps.db, entry)) throw notFound()
    return {...round, entry}
  }
  router.get(`${path}/print`, async (ctx) => {
    const {entry} = await loadLetter(ctx, 'read')
    await showIssuedDocument(ctx, deps, followUpLetter, entry.id, {drafting: !entry.sentOn})
  })
  router.get(`${followUpRoundPath(':id')}/print`, async (ctx) => {
    const {id, unsent, quarter, fiscalYear} = await loadRequestedRound(ctx, deps, 'edit')
    if (unsent.length === 0) throw conflict('followUpRound.problem.nothingToSend')
    const page = {title: `หนังสือติดตามผล ไตรมาสที่ ${quarter} ปีงบประมาณ ${fiscalYear}`, back: followUpRoundPath(id)}
    await showSeveralDrafts(ctx, deps, followUpLetter, pluckIds(unsent), page)
  })
  router.get(receivedFollowUpLetterPath(':id'), async (ctx) => {
    const {letter} = orNotFound(await findRoundLetter(deps.db, String(ctx.params.id), deps.clock.today()))
    if (!mayAgencyReadLetter(ctx.state.caller.ability, letter)) throw notFound()
    await showIssuedDocument(ctx, deps, followUpLetter, letter.id, {latestOnly: true, back: agencyAuditsPath})
  })
  sendingRoutes(router, deps)
  const form = formGroup<RoundProgress & {entry: RoundLetter}>(router, deps, {
    messages: 'followUpRound',
    load: (ctx) => loadLetter(ctx),
    above: roundCrumbs,
  })
  const lead = ({entry}: {entry: RoundLetter}) => ({agency: entry.agencyName, letter: entry.letter ?? ''})
  form('correct', {
    path: `${path}/correction`,
    ...correctionForm(deps, followUpLetterCorrection),
    lead,
    fields: {...numberAndDate, reason: correctionReason},
    ...sectionedFormView<RoundProgress & {entry: RoundLetter}>(({entry, endedBy}, t) => [
      {
        title: entry.agencyName,
        fields: ['sentOn', 'letter', 'reason'],
        links: endedBy
          ? []
          : [{label: t('followUpRound.form.withdraw.title'), href: `${followUpLetterPath(entry)}/withdrawal`}],
      },
    ]),
    check: ({sentOn}, round) => (sentOn ? validateLetterDate(round, round.entry, sentOn, deps.clock.today()) : []),
    questions: ({entry}, {letter, sentOn}) =>
      listDuplicateRegistryNumberQuestions(deps.db, letter === entry.letter ? null : letter, sentOn, {
        kind: followUpLetterKind,
        subjectId: entry.id,
      }),
  })
  form('discardLetter', {
    path: `${path}/discard`,
    lead,
    requireOpen({entry}) {
      if (entry.sentOn) throw conflict('followUpRound.problem.sent')
    },
    run: (tx, {id, entry}) => discardFollowUpLetter(tx, id, entry.id),
  })
  form('withdraw', {path: `${path}/withdrawal`, ...withdrawalForm(deps, followUpLetterWithdrawal), lead})
}

function sendingRoutes(router: Routes, deps: Deps): void {
  const {db, clock} = deps
  /** Loads the unsent letters that the auditor may record, or only the one that `about` names. */
  async function load(ctx: Ctx) {
    const round = await loadRequestedRound(ctx, deps, 'edit')
    const about = ctx.state.body.about || parseQueryParams(ctx).about || null
    const wanted = round.unsent.filter(({id}) => id === (about ?? id))
    const findings = wanted.flatMap((letter) => letter.findings)
    const batch = listLettersOpenTo(wanted, await listBarredFindingIds(deps, ctx.state.caller, findings))
    if (batch.length === 0 && wanted.length > 0) throw forbidden('followUpRound.problem.barred')
    const barred = wanted.filter((letter) => !batch.includes(letter))
    // The numbers follow the order of the letters, so the form must not be saved for other letters than it showed.
    return {...round, about, batch, barred, version: calculateCombinedVersion(pluckIds(batch), round.version)}
  }
  type Sending = Awaited<ReturnType<typeof load>>
  formGroup<Sending>(router, deps, {messages: 'followUpRound', load, above: roundCrumbs})('send', {
    path: roundSendingPath(':id'),
    requireOpen({batch}) {
      if (batch.length === 0) throw conflict('followUpRound.problem.nothingToSend')
    },
    fields: {...numberAndDate, ...letterBatchFields, about: field.hidden(optionalText(26))},
    adapt: ({batch}) => adaptLetterBatch(batch),
    widgets: ({batch}) => buildLetterBatchWidgets(batch),
    suggest: ({about}) => ({about, sentOn: clock.today()}),
    version: ({version}) => version,
    part: signedDocumentPart<Sending>(deps, followUpLetter, {
      day: 'sentOn',
      number: 'letter',
      subjectId: ({batch}) => batch[0]?.id ?? '',
      batch: ({batch}) => batch,
      signing: ({unitId, batch}) =>
        loadDocumentSigning(deps, db, {
          unitId,
          matter: auditLettersMatter,
          concernedUnits: batch.map(({agencyId}) => agencyId),
        }),
    }),
    ...sectionedFormView<Sending>(({id, batch, barred}, t) => {
      const [single] = batch.length === 1 ? batch : []
      const agencies = barred.map(({agencyName}) => agencyName).join(', ')
      return [
        {
          title: single?.agencyName ?? t('followUpRound.letterCount', {count: batch.length}),
          note: agencies ? t('followUpRound.barredLetters', {agencies}) : null,
          links: single
            ? buildDraftDocumentLinks(t, followUpLetterKind, single.id, `${followUpLetterPath(single)}/print`)
            : [{label: t('letterBatch.printAll'), href: `${followUpRoundPath(id)}/print`}],
          fields: ['sentOn', 'letter', 'signer', 'scan', 'signerChanges'],
          grid: buildLetterBatchGrid(batch, t),
        },
      ]
    }),
    check(input, round) {
      const {sentOn} = input
      const dateProblems = numberLetters(round.batch, input).flatMap((letter) =>
        sentOn ? validateLetterDate(round, letter, sentOn, clock.today()) : [],
      )
      return [...dateProblems.slice(0, 1), ...validateLetterBatch(round.batch, input)]
    },
    questions: ({batch}, input) => listLetterBatchQuestions(db, followUpLetterKind, batch, input, input.sentOn),
    run(tx, round, input, {version}) {
      assertCombinedVersionUnchanged(round, version)
      return sendFollowUpLetters(tx, deps, round.id, pluckIds(round.batch), input)
    },
    flash: (numbered) => describeRecordedLetters(numbered, 'followUpRound.form.send.said'),
  })
}
