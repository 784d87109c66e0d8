// The schemas that read what people type into a field. They load nothing of the web server, so workers use them too.
export {problemAt, withCrossChecks} from './cross-checks.ts'
export {
  answer,
  anyTicked,
  baht,
  choice,
  choices,
  flag,
  numberText,
  optionalBaht,
  optionalChoice,
  optionalNumberText,
  optionalText,
  optionalThaiDate,
  optionalWholeNumber,
  requiredText,
  thaiDate,
  ticked,
  wholeNumber,
  withTabs,
  words,
} from './fields.ts'
export {zodProblems} from './zod-problems.ts'
