// The letter that tells one person his result. Each is a page of its own, to be folded and sealed.
import {translator} from '#core'
import {type DirectoryUnit, postName, writtenOrder} from '#modules/personnel'
import {fullName} from '#thai'
import {orderedIncrease} from '../pool/pool.ts'
import type {ordersOfRound} from '../round/round.store.ts'
import {isOfEmployees, roundName} from '../round/round.ts'
import type {SalaryRoundTable} from '../tables.ts'
import type {NamedLine} from './line.store.ts'
import {recordedOf} from './line.ts'
import {workingOf} from './working.ts'

const t = translator('th')

type Read = {
  round: SalaryRoundTable
  orders: Awaited<ReturnType<typeof ordersOfRound>>
  units: ReadonlyMap<string, DirectoryUnit>
}

export const lettersOf = (lines: readonly NamedLine[], {round, orders, units}: Read) => ({
  title: t('salaryRound.paper.letters', {round: roundName(round, t)}),
  crumbs: [],
  pay: isOfEmployees(round) ? 'ค่าตอบแทน' : 'เงินเดือน',
  letters: lines.map((line, at) => {
    const order = orders.find(({id}) => id === line.orderId)
    return {
      isFirst: at === 0,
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
      signerName: order?.signedByName ?? null,
      signerPost: order?.signedByPost ?? null,
      remark: line.remark,
    }
  }),
})
