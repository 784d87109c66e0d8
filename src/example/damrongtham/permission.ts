// The example province's citizens' manuals and permit applications. Their documents, time limits and fees are invented,
// not law.

import type {Deps, Tx} from '#core'
import {
  publishPermitManual,
  receivePermitRequest,
  recordPermitStep,
} from '#modules/damrongtham/permission/permission.actions.ts'
import {manualFields} from '#modules/damrongtham/permission/permission.fields.ts'
import {addDays} from '#thai'
import {parseFields} from '#web'
import {permitsText as text} from './texts/index.ts'

const documents = [text.documents.form, text.documents.identityCard, text.documents.map]
const steps = text.steps

export async function seedPermitApplications(tx: Tx, deps: Deps): Promise<void> {
  const ago = (days: number) => addDays(tx.today, -days)
  const manual = (title: string, agency: string, days: string, fee: string) =>
    publishPermitManual(
      {...tx, today: ago(90)},
      parseFields(manualFields, {title, agency, steps, papers: documents.join('\n'), days, fee}),
    )
  const trade = await manual(text.trade.title, text.trade.agency, '15', '5000')
  const well = await manual(text.well.title, text.well.agency, '30', '100')
  const request = (manualId: string, applicant: string, days: number, brought = documents) =>
    receivePermitRequest(tx, deps, manualId, {
      applicant,
      contact: text.contact,
      receivedOn: ago(days),
      papers: brought,
      supplyBy: ago(days - 10),
    })
  const granted = await request(trade, text.applicants.granted, 40)
  await recordPermitStep(tx, deps, granted, 'decision', {decision: 'granted', decidedOn: ago(28)})
  await recordPermitStep(tx, deps, granted, 'telling', {toldOn: ago(26)})
  const late = await request(trade, text.applicants.delayed, 25)
  await recordPermitStep(tx, deps, late, 'delay', {why: text.delayReason, explainedOn: ago(4)})
  await request(well, text.applicants.waiting, 8)
  await request(well, text.applicants.incomplete, 2, documents.slice(0, 2))
}
