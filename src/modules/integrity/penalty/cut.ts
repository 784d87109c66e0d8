/** So many percent of a salary, without what is left under a multiple of `step`. All but `percent` are satang. */
export function cutOf(salary: number, percent: number, step: number): number {
  const hundredths = salary * percent
  return (hundredths - (hundredths % (step * 100))) / 100
}
