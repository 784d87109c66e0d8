import {field, type Versioned} from '#web'

export const reportFields = {
  achievements: field.textarea(20_000, {rows: 8}),
  obstacles: field.textarea(20_000, {rows: 5, optional: true}),
  plans: field.textarea(20_000, {rows: 5, optional: true}),
}
export type ReportInput = Versioned<typeof reportFields>
