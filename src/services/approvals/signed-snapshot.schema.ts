// The schema of the stationery and warnings that a request had when it was signed.
import {z} from 'zod'

const stationerySchema = z.object({address: z.string(), phone: z.string(), emblemId: z.string().nullable()})

const appearanceSchema = z.object({stationery: stationerySchema, thaiDigits: z.boolean()})

const recordWarningSchema = z.object({
  text: z.string(),
  parts: z.object({statement: z.string(), name: z.string().nullable(), note: z.string()}).optional(),
  isSecret: z.boolean(),
  result: z
    .object({
      subject: z.string(),
      subjectId: z.string(),
      ruleId: z.string(),
      unitId: z.string().nullable(),
      textWithoutValues: z.string(),
    })
    .optional(),
})

const warningsSchema = z.object({results: z.array(recordWarningSchema), doubt: z.string().optional()})

export const signedSnapshotSchema = z.object({
  appearance: appearanceSchema,
  warnings: warningsSchema,
  hasCompactSlip: z.boolean().optional(),
})
