// The schemas that read what people type into a field. They load nothing of the web server, so workers use them too.
export {buildFieldError, withCrossFieldValidation} from './cross-checks.ts'
export {
  checkboxFlag,
  multipleChoiceSchema,
  optionalBaht,
  optionalCheckboxValuesSchema,
  optionalChoice,
  optionalIdentifierNumber,
  optionalText,
  optionalThaiDate,
  optionalWholeNumber,
  optionalYesNo,
  parseWithLengthLimit,
  requiredBaht,
  requiredCheckboxIdsSchema,
  requiredChoice,
  requiredIdentifierNumber,
  requiredLineList,
  requiredText,
  textWithTabsSchema,
  thaiDate,
  wholeNumber,
} from './fields.ts'
export {
  buildFilterProblem,
  choiceFilter,
  choiceFilters,
  fiscalYearFilter,
  flagFilter,
  idFilter,
  listRelativeYearOptions,
  readFilters,
  readYearFilter,
  yearFilter,
} from './filters.ts'
export {zodErrorToFieldErrors} from './zod-problems.ts'
