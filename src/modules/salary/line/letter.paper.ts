// The letter that tells one person his result. Each is a page of its own, to be folded and sealed.

import {type Deps, translator} from '#core'
import {postName, unitDirectory, writtenOrder} from '#modules/personnel'
import {fullName} from '#thai'
import {grievanceDays} from '../law.ts'
import {arrearsTexts, type Issued, issuedResults, owedByOrders} from '../order/issued.ts'
import {orderedIncrease} from '../pool/pool.ts'
import {ordersOfRound} from '../round/round.store.ts'
import {daysOf, isOfEmployees, roundName} from '../round/round.ts'
import type {SalaryRoundTable} from '../tables.ts'
import type {NamedLine} from './line.store.ts'
import {recordedOf} from './line.ts'
import {workingOf} from './working.ts'

const t = translator('th')

/** Special pay has an order of its own, and is not promised before that is issued. */
function specialPayText(line: NamedLine, round: SalaryRoundTable, {special}: Issued): string[] {
  if ((line.specialPay ?? 0) !== (special?.specialPay ?? 0)) return [t('salaryRound.paper.specialWaits')]
  if (!special?.specialPay) return []
  return [t('salaryRound.paper.special', {number: writtenOrder(special.order) ?? '', day: daysOf(round).paidUntil})]
}

export async function lettersOf(deps: Deps, round: SalaryRoundTable, lines: readonly NamedLine[]) {
  const {db, clock} = deps
  const orders = await ordersOfRound(db, round.id)
  const issuedTo = await issuedResults(db, orders, lines.length === 1 ? lines[0]?.officialId : undefined)
  const amended = lines.flatMap(({edition, officialId}) => (edition > 1 ? officialId : []))
  const {owed} = await owedByOrders(db, round, amended)
  const units = await unitDirectory(db)
  const letters = lines.map((line, at) => {
    const order = orders.find(({id}) => id === line.orderId)
    const issued = issuedTo(line.officialId)
    const amendments = line.edition > 1 ? owed(issued).filter(({isAmendment}) => isAmendment) : []
    return {
      isFirst: at === 0,
      datedOn: line.letterSentOn ?? clock.today(),
      name: fullName(line),
      post: postName(recordedOf(line)),
      unit: units.get(line.unitId)?.label ?? '',
      opening: t(line.edition > 1 ? 'salaryRound.paper.amended' : 'salaryRound.paper.ordered', {
        issuer: order?.issuer ?? '',
        number: (order && writtenOrder(order)) ?? '',
      }),
      orderedOn: order?.orderedOn ?? null,
      effectiveOn: order?.effectiveOn ?? null,
      steps: workingOf(line, round, orderedIncrease(line), t),
      notes: [
        ...issued.ever
          .filter((each) => !issued.lines.includes(each))
          .map((each) => t('salaryRound.paper.cancelled', {number: writtenOrder(each.order) ?? ''})),
        ...specialPayText(line, round, issued),
        ...amendments.flatMap(arrearsTexts),
      ],
      signerName: order?.signedByName ?? null,
      signerPost: order?.signedByPost ?? null,
      remark: issued.increase?.remark || line.remark,
    }
  })
  return {
    title: t('salaryRound.paper.letters', {round: roundName(round, t)}),
    crumbs: [],
    pay: isOfEmployees(round) ? 'ค่าตอบแทน' : 'เงินเดือน',
    // the limit is that of civil servants
    grievanceDays: isOfEmployees(round) ? null : await grievanceDays(deps, db),
    letters,
  }
}
