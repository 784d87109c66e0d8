// The schema of the figures saved with a compliance statement when it is submitted for approval. Roles are plain
// strings, because an old statement may name a role that no longer exists.
import {z} from 'zod'

const inBothLanguagesSchema = z.object({en: z.string(), th: z.string()})

const statedRuleSchema = z.object({
  id: z.string(),
  authority: z.string(),
  certainty: z.enum(['confirmed', 'confirmed-office', 'confirmed-sister', 'doubtful', 'practice', 'recalled']),
  title: inBothLanguagesSchema,
  breachTitle: inBothLanguagesSchema,
  remedy: inBothLanguagesSchema,
  enforced: inBothLanguagesSchema.nullable(),
  keepers: z.array(z.string()),
  isAlwaysListed: z.boolean(),
})

export const ruleResultTallySchema = z.object({
  ruleId: z.string(),
  status: z.enum(['due', 'late', 'met', 'open', 'past', 'undecided']),
  isPractice: z.boolean(),
  isExcepted: z.boolean(),
  isOlder: z.boolean(),
  isPersonal: z.boolean(),
  unit: z.string().nullable(),
  count: z.number(),
})

const removalSchema = z.object({
  title: inBothLanguagesSchema,
  isPractice: z.boolean(),
  cause: z.enum([
    'exempted',
    'holiday',
    'lapsed',
    'recorded',
    'redated',
    'release',
    'renewed',
    'rule',
    'setting',
    'withdrawn',
  ]),
  removedOn: z.string(),
  againSince: z.string().nullable(),
})

export const statementFiguresSchema = z.object({
  year: z.number(),
  asOf: z.string(),
  source: z.enum(['checked', 'kept', 'none', 'standing']),
  countedOn: z.string(),
  countsRoundsOnce: z.boolean().optional(),
  rules: z.array(statedRuleSchema),
  tallies: z.array(ruleResultTallySchema),
  leftOut: z.array(ruleResultTallySchema).optional(),
  removals: z.array(removalSchema),
  scope: z.object({en: z.array(z.string()), th: z.array(z.string())}),
})
