// Ignores the second click of a double click if another action is now under the pointer.
//
// A control that may be clicked quickly several times names its action. A further click counts
// only if it finds the same name. Anything without a name, such as a row of a menu or a server in
// the picture, takes one click. app/web/double_click.js does the same for HTML.
#pragma once

#include <string_view>

namespace render {

// Removes such a click from Dear ImGui's input. Call it in each frame, before any control. `place`
// identifies the screen and the dialog: in another place, a control has another action.
void FilterDoubleClick(int place);

// Names the action of the last item by its id and `label`, which must change whenever a click would
// do something else. Several calls for one item add up.
void NameAction(std::string_view label = {});

}  // namespace render
