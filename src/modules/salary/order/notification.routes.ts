// One form for the steps after the orders are issued: publication, letters and the payer's list. It shows only the open
// steps, and each may be left for later.
import type {Deps} from '#core'
import {loadAppraisalRoundsEndingOn, publishTopRatedOfficials} from '#modules/performance'
import {buildDraftLinksNotice, signedDocumentPart, signedOriginalFields} from '#services/documents'
import {type Ctx, createRecordByIdLoader, field, formGroup, type Routes} from '#web'
import {buildFieldError} from '#web/fields'
import {countUnsentLetters} from '../line/line.store.ts'
import {salaryRoundEntity} from '../round/round.store.ts'
import {roundCrumbs, roundPath, roundPublicationPrintPath, salaryRoundDates} from '../round/round.ts'
import type {SalaryRoundTable} from '../tables.ts'
import {
  assertRoundHasIssuedOrder,
  publishIncreaseRates,
  recordListSentToPayingOffice,
  recordSalaryLettersSent,
} from './notification.actions.ts'
import {increaseRatesAnnouncementTemplate} from './publication.paper.ts'

const optional = {optional: true} as const
const dateFields = ['publishedOn', 'letterSentOn', 'sentToPayerOn'] as const

async function load(ctx: Ctx, deps: Deps) {
  const round = await createRecordByIdLoader(deps, salaryRoundEntity, 'edit')(ctx)
  const {main} = await loadAppraisalRoundsEndingOn(deps.db, round.unitId, round.staffKind, salaryRoundDates(round).to)
  const hasNames = main?.toldOn && !main.destroyedOn && !main.namesPublishedOn && round.publishedOn === null
  return {...round, namesRoundId: hasNames ? main.id : null, unsent: await countUnsentLetters(deps.db, round.id)}
}

export function notificationRoutes(router: Routes, deps: Deps): void {
  formGroup<SalaryRoundTable>(router, deps, {messages: 'salaryRound', above: roundCrumbs})('notify', {
    path: `${roundPath(':id')}/notification`,
    load: (ctx: Ctx) => load(ctx, deps),
    requireOpen: assertRoundHasIssuedOrder,
    fields: {
      publishedOn: field.actDay(optional),
      ...signedOriginalFields,
      number: field.text(120, {
        ...optional,
        label: 'salaryRound.field.namesNumber',
        help: 'salaryRound.help.namesNumber',
      }),
      letterSentOn: field.actDay(optional),
      sentToPayerOn: field.actDay(optional),
    },
    part: signedDocumentPart(deps, increaseRatesAnnouncementTemplate, {day: 'publishedOn'}),
    adapt: ({publishedOn, namesRoundId, unsent, sentToPayerOn}) => ({
      ...(publishedOn ? {publishedOn: null, signer: null, scan: null, signerChanges: null} : {}),
      ...(namesRoundId ? {} : {number: null}),
      ...(unsent > 0 ? {} : {letterSentOn: null}),
      ...(sentToPayerOn ? {sentToPayerOn: null} : {}),
    }),
    page: ({id, publishedOn}, t) => ({
      callout: publishedOn
        ? null
        : buildDraftLinksNotice(t, increaseRatesAnnouncementTemplate.name, id, roundPublicationPrintPath(id)),
    }),
    check: (input, {orderedOn}) => [
      ...(dateFields.every((name) => input[name] === null) ? [buildFieldError('', 'salaryRound.problem.noDate')] : []),
      ...((input.number || input.scan) && input.publishedOn === null
        ? [buildFieldError('publishedOn', 'form.required')]
        : []),
      ...dateFields.flatMap((name) => {
        const day = input[name]
        if (day && day > deps.clock.today()) return [buildFieldError(name, 'salaryRound.problem.notYet')]
        return day && orderedOn && day < orderedOn
          ? [buildFieldError(name, 'salaryRound.problem.tooEarly', {day: orderedOn})]
          : []
      }),
    ],
    async run(tx, {id, namesRoundId}, {publishedOn, number, letterSentOn, sentToPayerOn, ...original}) {
      if (publishedOn) await publishIncreaseRates(tx, deps, id, publishedOn, original)
      if (publishedOn && number && namesRoundId)
        await publishTopRatedOfficials(tx, deps, namesRoundId, {
          publishedOn,
          number,
          signer: original.signer,
          percents: [],
          version: 0,
        })
      if (letterSentOn) await recordSalaryLettersSent(tx, id, letterSentOn)
      if (sentToPayerOn) await recordListSentToPayingOffice(tx, id, sentToPayerOn)
    },
  })
}
