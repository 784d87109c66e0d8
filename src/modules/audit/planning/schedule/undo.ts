// The data needed to undo a change to the auditors' schedule. The timeline page keeps it in the browser, and sends it
// back unchanged when the user chooses undo.
import {z} from 'zod'
import {idPattern} from '#lib'
import {isDay} from '#thai'
import {optionalText} from '#web/fields'
import type {EngagementSlotTable} from '../../fieldwork/engagement/tables.ts'
import {maxSlotPersonDays, type SlotPlacement, schedulePath} from './slot.ts'
import {countSpanDays} from './working-time.ts'

export const scheduleUndoPath = `${schedulePath}/undo`

/** The maximum length of a schedule slot in days. A slot can span at most two fiscal years. */
const maxSlotDays = 731
const maxChanges = 200

const day = z.string().refine((text) => isDay(text) && text > '1900' && text < '2200', {abort: true})
const placing = z.object({
  officialId: z.string().regex(idPattern),
  fromDay: day,
  toDay: day,
  personDays: z.number().int().min(1).max(maxSlotPersonDays),
})
const previous = placing
  .extend({reason: optionalText(20_000).nullable()})
  .refine((slot) => slot.personDays <= countSpanDays(slot) && countSpanDays(slot) <= maxSlotDays)

/**
 * The data needed to undo a schedule change. Each affected slot (an auditor's booked dates) is given before the change
 * (`previous`) and after it (`saved`). `previous` is null for a new slot, and `saved` is null for one merged into
 * another.
 */
const undoSchema = z.object({
  engagementId: z.string().regex(idPattern),
  changes: z.array(z.object({saved: placing.nullable(), previous: previous.nullable()})).max(maxChanges),
})

export type SlotUndoData = z.output<typeof undoSchema>

function parseUndo(text: unknown): SlotUndoData | undefined {
  try {
    return undoSchema.parse(JSON.parse(String(text)))
  } catch {
    return undefined
  }
}

/** Parses and validates the JSON text of a `SlotUndoData` value submitted by a form. */
export const slotUndoJsonSchema = z
  .string()
  .catch('')
  .refine((text) => parseUndo(text) !== undefined, 'form.pageIncomplete')
  .transform((text) => parseUndo(text) as SlotUndoData)

export const isSameSlotPlacement = (a: SlotPlacement, b: SlotPlacement): boolean =>
  a.officialId === b.officialId && a.fromDay === b.fromDay && a.toDay === b.toDay && a.personDays === b.personDays

const toPlacement = ({officialId, fromDay, toDay, personDays}: SlotPlacement) => ({
  officialId,
  fromDay,
  toDay,
  personDays,
})

/**
 * Builds undo data by comparing an engagement's slots before and after a change, which may have moved a whole team or
 * merged slots.
 */
export function buildSlotUndoData(
  engagementId: string,
  before: EngagementSlotTable[],
  after: EngagementSlotTable[],
): SlotUndoData {
  const changes = [...new Set([...before, ...after].map(({id}) => id))].flatMap((id) => {
    const old = before.find((row) => row.id === id)
    const saved = after.find((row) => row.id === id)
    if (old && saved && isSameSlotPlacement(old, saved)) return []
    return {saved: saved ? toPlacement(saved) : null, previous: old ? {...toPlacement(old), reason: old.reason} : null}
  })
  return {engagementId, changes}
}
