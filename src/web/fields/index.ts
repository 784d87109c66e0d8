export {alsoBetween, problemAt} from './between-fields.ts'
export {
  answer,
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
  words,
} from './fields.ts'
export {readForm} from './read-form.ts'
export {zodProblems} from './zod-problems.ts'
