/** The ticked options of a group of checkboxes, in the options' order, after one of them has been ticked or cleared. */
export const withTick = <Option>(
  options: readonly Option[],
  ticked: readonly Option[],
  changed: Option,
  isOn: boolean,
): Option[] => options.filter((option) => (option === changed ? isOn : ticked.includes(option)));
