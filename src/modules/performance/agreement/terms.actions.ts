// Sets the parties, scale and periods of a draft, which is either a new agreement or a change of a signed one.
import {assertUnchanged, type Tx} from '#core'
import type {Scale} from '../framework/framework.ts'
import {draftFor, saveDraft} from '../indicator/draft.actions.ts'
import {targetsOf} from '../indicator/indicator.ts'
import {targetsOnScale} from '../indicator/score.ts'
import {begunPeriods} from '../report/report.store.ts'
import type {IndicatorTable} from '../tables.ts'
import type {AgreementTerms} from './agreement.fields.ts'
import {agreements} from './agreement.store.ts'

/**
 * On another scale the targets are converted, and may be corrected afterwards. Periods for which something was already
 * reported are kept.
 * @throws Refusal not-found, forbidden, conflict
 */
export async function settleTerms(tx: Tx, id: string, input: AgreementTerms): Promise<void> {
  const draft = await draftFor(tx, id)
  const {agreement, change, indicators} = draft
  assertUnchanged(change ?? agreement, input.version)
  const wanted = [...new Set([...input.periods.map(Number), ...(await begunPeriods(tx.db, id))])]
  const periods = JSON.stringify(wanted.sort((a, b) => a - b))
  const {scale} = input
  const terms = {...(!change && partiesOf(input)), scale, periods}
  if (!change) await agreements.update(tx, agreement, terms)
  const rows = scale === agreement.scale ? indicators : indicators.map((row) => onScale(row, agreement.scale, scale))
  await saveDraft(tx, {...draft, agreement: {...agreement, ...terms}}, rows)
  agreements.tell(tx, agreement, 'terms-settled', agreements.changed(agreement, terms))
}

const partiesOf = ({makerName, makerPost, receiverName, receiverPost}: AgreementTerms) =>
  makerName === null || makerPost === null || receiverPost === null
    ? null
    : {makerName, makerPost, receiverName: receiverName ?? '', receiverPost}

const onScale = (row: IndicatorTable, from: Scale, to: Scale): IndicatorTable => ({
  ...row,
  targets: JSON.stringify(targetsOnScale(targetsOf(row), from, to)),
  version: row.version + 1,
})
