import {type AnyDatabase, createTable, day, id, instant, money, name, version} from './columns.ts'

/**
 * Turns the running totals of follow-up steps into dated receipts. Each receipt is the difference from the total before
 * it, so the total on every date stays the same. A total that was lower than the one before gives a negative amount.
 */
export async function up(db: AnyDatabase) {
  await createTable(
    db,
    'finding_receipt',
    {
      id: id({primary: true}),
      finding_id: id({references: 'finding.id'}),
      follow_up_id: id({references: 'follow_up.id', nullable: true}),
      received_on: day(),
      amount: money(),
      reference: name({nullable: true}),
      recorded_at: instant(),
      recorded_by_name: name(),
      version: version(),
    },
    {index: {finding_receipt_finding: ['finding_id'], finding_receipt_follow_up: ['follow_up_id']}},
  )
  const steps = await db
    .selectFrom('follow_up as step')
    .innerJoin('finding', 'finding.id', 'step.finding_id')
    .leftJoin('follow_up as withdrawal', (join) =>
      join.onRef('withdrawal.finding_id', '=', 'step.finding_id').onRef('withdrawal.withdraws_id', '=', 'step.id'),
    )
    .select(['step.id', 'step.finding_id as finding', 'step.on_day as day', 'step.returned as total'])
    .select(['step.was_returned as previous', 'step.recorded_at as at', 'step.recorded_by_name as recorder'])
    .select(['finding.returned as latest', 'withdrawal.id as withdrawal'])
    .where('step.returned', 'is not', null)
    .orderBy('step.id')
    .execute()
  await db.deleteFrom('finding_receipt').execute()
  for (const [findingId, all] of Map.groupBy(steps, ({finding}) => finding)) {
    const valid = all.filter(({withdrawal}) => withdrawal === null).sort((a, b) => a.day.localeCompare(b.day))
    let previous = Number(all[0]?.previous)
    for (const step of valid) {
      const isLast = step === valid.at(-1)
      // The withdrawal of a step could set the finding's total to any amount, so that total is the last word.
      const total = Number(isLast ? step.latest : step.total)
      const receipt = {
        id: step.id,
        finding_id: findingId,
        // A later total confirms an earlier one, so withdrawing the earlier step must not remove its money.
        follow_up_id: isLast ? step.id : null,
        received_on: step.day,
        amount: total - previous,
        recorded_at: step.at,
        recorded_by_name: step.recorder,
        version: 1,
      }
      if (receipt.amount !== 0) await db.insertInto('finding_receipt').values(receipt).execute()
      previous = total
    }
  }
}
