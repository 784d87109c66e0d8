import {scaleLinear} from 'd3-scale'

/** Returns a function that maps values between `from` and `to` to 0–100, rounded to one decimal. */
export function percentScale(from: number, to: number): (value: number) => number {
  const scale = scaleLinear([from, to], [0, 1000]).clamp(true)
  return (value) => Math.round(scale(value)) / 10
}
