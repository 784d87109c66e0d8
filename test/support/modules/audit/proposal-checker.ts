// Validates a proposed audit schedule day by day. To stay independent, it imports nothing from Mukda, not even the date
// arithmetic.

type Period = {officialId: string; fromDay: string; toDay: string}
type Days = Period & {personDays: number}
type Slot = Days & {id: string; what: string}

/**
 * An audit to be scheduled. `bars` lists the auditors who are barred from this audit. Each bar applies if the audit
 * begins on or before the bar's `until` date.
 */
type Work = {
  what: string
  unplaced: number
  months: number[] | null
  isOrdered: boolean
  risk: number | null
  tied: string[]
  rivals: string[]
  bars: {officialId: string; until: string}[]
}

type Facts = {
  works: Work[]
  auditors: string[]
  slots: Slot[]
  leaves: Period[]
  holidays: string[]
  span: {fromDay: string; toDay: string}
  isAnew: boolean
}

type Answer = {
  items: {
    work: {what: string}
    cuts: {slot: Slot; remains: Days[]}[]
    additions: Days[]
    needs: string[]
    reasons: unknown[]
  }[]
  unfit: {work: {what: string}; missing: number; reasons: unknown[]}[]
}

function daysOf({fromDay, toDay}: Facts['span']): string[] {
  const days = []
  for (let time = Date.parse(fromDay); time <= Date.parse(toDay); time += 86_400_000)
    days.push(new Date(time).toISOString().slice(0, 10))
  return days
}

const meet = (a: Period, b: Period) => a.officialId === b.officialId && a.fromDay <= b.toDay && b.fromDay <= a.toDay
const total = (all: Days[]) => all.reduce((sum, {personDays}) => sum + personDays, 0)
const isPlanned = ({months}: Work, day: string) => !months || months.includes(Number(day.slice(5, 7)))
const outranks = (a: Work, b: Work) => (a.isOrdered === b.isOrdered ? (a.risk ?? 0) > (b.risk ?? 0) : a.isOrdered)

/** Returns the scheduling guarantees that a proposed schedule violates. */
export function listScheduleViolations(
  {works, auditors, slots, leaves, holidays, span, isAnew}: Facts,
  {items, unfit}: Answer,
): string[] {
  const faults = new Set<string>()
  const working = (period: Facts['span']) =>
    daysOf(period).filter((day) => new Date(day).getUTCDay() % 6 !== 0 && !holidays.includes(day))
  const on = (all: Period[], officialId: string, day: string) =>
    all.some((each) => meet(each, {officialId, fromDay: day, toDay: day}))
  const cuts = items.flatMap((item) => item.cuts)
  const standing = slots.flatMap(
    (slot) => cuts.find((cut) => cut.slot.id === slot.id)?.remains.map((part) => ({...slot, ...part})) ?? slot,
  )
  const added = items.flatMap(({work, additions}) => additions.map((each) => ({...each, what: work.what})))
  const after = [...standing, ...added]
  const addedFor = (chosen: (work: Work) => boolean) =>
    added.filter(({what}) => works.some((work) => work.what === what && chosen(work)))

  for (const work of works) {
    const expect = (holds: unknown, promise: string) => holds || faults.add(`${work.what}: ${promise}`)
    const own = <T extends {what: string}>(all: T[]) => all.filter(({what}) => what === work.what)
    const isBarred = (id: string, all: typeof after) =>
      work.bars.some(({officialId, until}) => officialId === id && own(all).some(({fromDay}) => fromDay <= until))
    const hasRival = (id: string, all: typeof after) =>
      all.some(({officialId, what}) => officialId === id && work.rivals.includes(what))
    const item = items.find((each) => each.work.what === work.what)
    const short = unfit.find((each) => each.work.what === work.what)
    expect(item?.reasons.length !== 0 && short?.reasons.length !== 0, 'says why')
    const needed = Math.max(0, work.unplaced + total(own(slots)) - total(own(standing)))
    expect(total(own(added)) + (short?.missing ?? 0) === needed, 'has the person-days of the plan')

    for (const slot of own(added)) {
      const id = slot.officialId
      expect(auditors.includes(id), 'goes to auditors in service')
      expect(slot.fromDay >= span.fromDay && slot.toDay <= span.toDay, 'lies ahead, within the year')
      expect(
        daysOf(slot).every((day) => isPlanned(work, day)),
        'lies in the months of the plan',
      )
      expect(slot.personDays > 0 && slot.personDays === working(slot).length, 'counts only working days')
      expect(
        ![...leaves, ...after].some((other) => other !== slot && meet(other, slot)),
        'is clear of leave and other work',
      )
      expect(!isBarred(id, after) && !work.tied.includes(id) && !hasRival(id, after), 'is independent')
      for (const other of slots.filter((each) => each.what !== work.what && meet(each, slot)))
        expect(item?.needs.includes(other.what), 'names the moves that it needs')
    }

    for (const slot of own(slots)) {
      const id = slot.officialId
      const parts = standing.filter((each) => each.id === slot.id)
      const isOut = !auditors.includes(id) || isBarred(id, slots)
      const orders = work.isOrdered ? [] : addedFor(({isOrdered}) => isOrdered)
      const isAway = working(slot).some((day) => day >= span.fromDay && day <= span.toDay && on(leaves, id, day))
      const mustYield =
        isAnew && slot.toDay >= span.fromDay && (isOut || isAway || orders.some((each) => meet(each, slot)))
      expect(mustYield === !parts.includes(slot), 'moves what must move, and nothing else')
      expect(isBarred(id, slots) || parts.length === 0 || !isBarred(id, after), 'bars nobody by beginning earlier')
      if (!mustYield) continue
      const usable = working(slot).filter(
        (day) => !on([...leaves, ...orders], id, day) && !(isOut && day >= span.fromDay),
      )
      expect(
        usable.every((day) => day >= span.fromDay || on(parts, id, day)),
        'leaves past days where they are',
      )
      expect(
        parts.every((part) => working(part).every((day) => day < span.fromDay || usable.includes(day))),
        'keeps only usable days',
      )
      expect(total(parts) <= Math.min(slot.personDays, usable.length), 'keeps no more than can be worked')
      if (slot.personDays === working(slot).length)
        expect(total(parts) === usable.length, 'keeps every day that it can')
    }

    if (!short || work.bars.length > 0) continue
    const before = [...leaves, ...slots, ...addedFor((other) => !outranks(work, other))]
    for (const id of auditors.filter((each) => !work.tied.includes(each) && !hasRival(each, [...slots, ...added]))) {
      // Skip this check for an auditor with overlapping assignments or leave. Such an auditor has less capacity than
      // the number of free days suggests.
      const isOverbooked = slots.some(
        (slot) => slot.officialId === id && [...slots, ...leaves].some((other) => other !== slot && meet(slot, other)),
      )
      expect(
        isOverbooked || working(span).every((day) => !isPlanned(work, day) || on(before, id, day)),
        'falls short only if no day is free or given to a lower risk',
      )
    }
  }
  return [...faults]
}
