// What an agency still owes for a finding, in satang.
import test from 'ava'
import {calculateFindingBalance, formatTotalDebt, listFindingDebts} from '#modules/audit/follow-up/finding/balance.ts'

test('repayments and recoveries in a tort case both reduce the debt, but not below zero', (t) => {
  t.deepEqual(calculateFindingBalance({toReturn: 1000, returned: 300, recovered: 200}), {
    returned: 500,
    outstanding: 500,
  })
  t.deepEqual(calculateFindingBalance({toReturn: 1000, returned: null, recovered: 1200}), {
    returned: 1200,
    outstanding: 0,
  })
})

test('a finding’s balance reports an unrecorded amount as null rather than zero', (t) => {
  t.deepEqual(calculateFindingBalance({toReturn: 1000, returned: null, recovered: 0}), {
    returned: null,
    outstanding: 1000,
  })
  t.deepEqual(calculateFindingBalance({toReturn: null, returned: 300, recovered: null}), {
    returned: 300,
    outstanding: null,
  })
})

test("an overpayment of one finding does not reduce another finding's debt", (t) => {
  const finding = {title: 'เบิกเกิน', agencyName: 'คลัง', closedOn: null, reason: null, toReturn: 100_000, returned: null}
  const debts = listFindingDebts([0, 150_000, 99_999].map((recovered) => ({...finding, recovered})))
  t.deepEqual(
    debts.map(({amount}) => amount),
    [100_000, 1],
  )
  t.is(formatTotalDebt(debts), '1,000.01')
})
