// Fields that appear only while another field has a certain value. Each condition of a form gets a number. The field
// carries that number, and so do the choices that meet the condition; `conditions.css` does the rest, without a script.

/**
 * Shows a field only while another `field` (a select, radio group or checkbox) has one of the values in `is`. A ticked
 * checkbox has the value `yes`.
 */
export type VisibilityCondition = {field: string; is: readonly string[]}

/**
 * The maximum number of visibility conditions per form, because `conditions.css` has one rule for each. Fields with
 * further conditions are always shown.
 */
const maxConditions = 8

const conditionKey = ({field, is}: VisibilityCondition): string => JSON.stringify([field, is])

/** Numbers the conditions of a form. A condition on a field that the form does not have is ignored. */
export function assignVisibilityConditionNumbers(
  fields: readonly {name: string; shownIf?: VisibilityCondition | undefined}[],
) {
  const declared = fields.flatMap(({shownIf}) =>
    shownIf && fields.some(({name}) => name === shownIf.field) ? shownIf : [],
  )
  const conditions = [...new Map(declared.map((each) => [conditionKey(each), each])).values()].slice(0, maxConditions)
  return {
    /** The number of a field's condition, or null for a field that is always shown. */
    numberOf: (condition: VisibilityCondition | undefined): number | null =>
      (condition && conditions.map(conditionKey).indexOf(conditionKey(condition)) + 1) || null,
    /** The numbers of the conditions that this choice meets, separated by spaces. */
    metBy: (name: string, value: string): string | null =>
      conditions.flatMap(({field, is}, index) => (field === name && is.includes(value) ? index + 1 : [])).join(' ') ||
      null,
  }
}

export type NumberedVisibilityConditions = ReturnType<typeof assignVisibilityConditionNumbers>
