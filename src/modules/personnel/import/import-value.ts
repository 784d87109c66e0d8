import type {Value} from './import.ts'

/** A value as plain text: days as `YYYY-MM-DD`, pay in baht without commas, null for empty. */
export const plain = (field: string, value: Value): string | null =>
  value === null ? null : field === 'salary' ? bahtOf(Number(value)) : String(value)

const bahtOf = (satang: number): string => (satang % 100 === 0 ? String(satang / 100) : (satang / 100).toFixed(2))
